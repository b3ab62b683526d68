-- The web shop writes an order and its items before it sends the customer to the checkout.
create table stock (sku text primary key, free int not null check (free >= 0));
create table orders (id text primary key, reserved boolean not null default false, changed_at timestamptz);
create table items (
  order_id text references orders,
  sku text references stock,
  quantity int not null check (quantity > 0),
  primary key (order_id, sku)
);
create view order_lines as select id, reserved, sku, quantity from orders join items on order_id = id;

insert into stock values ('lamp', 10), ('piano', 1);
insert into orders (id) values ('o-1'), ('o-2'), ('o-3'), ('o-4'), ('o-5');
insert into items values ('o-1', 'lamp', 2), ('o-2', 'piano', 1), ('o-3', 'lamp', 1), ('o-4', 'lamp', 3),
  ('o-5', 'lamp', 1), ('o-5', 'piano', 1);
