import './instances.css';
import { route } from '../shell/router.ts';
import { InstancePage } from './detail.tsx';
import { InstanceList } from './list.tsx';

export function InstancesPage() {
  const id = route.value.path[1];
  return id === undefined ? <InstanceList /> : <InstancePage key={id} id={id} />;
}
