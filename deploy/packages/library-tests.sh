# The tests of the libraries, and of the projects of `distric init`. scripts/package-test includes this file.

# Starts a node with workflows for the programs of the libraries, and sets `http` and `grpc` to its addresses.
start_shop() {
  install_tarball
  job "$1"
  cat >rules/payments.distric <<'RULES'
rule order { when amount > 0  run invoice { amount: amount } }

workflow invoice {
  input { amount: int }
  task tax: shop.tax { amount: input.amount, country: "DE" }
  output { tax: tax.result.tax }
}

workflow payout {
  input { id: string, amount: int }
  wait approval: signal("approved")
  output { paid: input.amount }
}
RULES
  as_user "$distric" dev --catalog rules --http-port 0 --grpc-port 0 >log 2>&1 &
  started=$!
  await_node "$1" $started
  http=$(sed -n 's/.*"http": *"\([^"]*\)".*/\1/p' data/node.json)
  grpc=$(sed -n 's/.*"grpc": *"\([^"]*\)".*/\1/p' data/node.json)
}

stop_shop() {
  kill "$node"
  wait $started || fail "the node ended with $?: $(cat log)"
  nodes=
}

# Runs a command with the installed program on the PATH, and shows its output if it fails.
#   step PACKAGE COMMAND...
step() {
  package=$1
  shift
  PATH=${distric%/*}:$PATH timeout 600 "$@" >"$work/step.log" 2>&1 || fail "$package: $*: $(cat "$work/step.log")"
}

# Creates a project with the Debian package, which it then removes. Clones the project as its CI would, and changes to the clone.
# The commands in the README get the archive, and set `distric` to its program.
#   new_project NAME [OPTION...]
new_project() {
  name=$1
  shift
  cd "$work"
  [ -d author-package ] || dpkg-deb -x "$out"/distric_*.deb author-package
  mv author-package author
  distric=$work/author/usr/bin/distric
  step "$name" distric init "$@" "$name-project"
  mv author author-package
  ! grep -rlF -e "$work" -e "$top" "$name-project" || fail "$name: these files have a path of this machine"
  step "$name" sh -ec "cd $name-project; git init; git add .; git -c user.name=test -c user.email=test@example.org commit -m new"
  step "$name" git clone "$name-project" "$name clone"
  rm -rf "$name-project"
  cd "$name clone"
  job=$(sed -n '/^## In CI/,${/^```sh/,/^```$/{/^```/d;p}}' README.md)
  archive=file://$out/distric-$version-linux-$(uname -m).tar.gz
  step "$name" env "TMPDIR=$work" "DISTRIC_ARCHIVE=$archive" sh -ec "$job; command -v distric"
  distric=$(tail -n 1 "$work/step.log")
}

test_projects() {
  new_project rules
  new_project shell --lang shell
  step shell ./test_node.sh
  new_project c --lang c
  step c "$("$top/config/tools/find-make")" "CC=$("$top/config/tools/find-cc")" test
}

# Lets worker.py run a task.
#   python_worker NAME [LIBRARY]      default: the installed library
python_worker() {
  PYTHONPATH=${2:-} DISTRIC_KEY=$(cat data/key) "$work/venv/bin/python" worker.py >worker.log 2>&1 &
  worker=$!
  nodes="$node $worker"
  send "$1" '{"amount": 200}' '"tax":38' "$distric"
  kill $worker
  wait $worker || fail "$1: the worker ended with $?: $(cat worker.log)"
  nodes=$node
}

# The environment takes gRPC and pytest from the Python of the build, so that the test needs no index.
test_python() {
  start_shop python
  step python "$("$top/config/tools/find-python")" -m venv --system-site-packages "$work/venv"
  step python "$work/venv/bin/python" -m pip install --no-index "$out"/distric-*.whl
  cat >worker.py <<PYTHON
import distric

worker = distric.Worker("$grpc")

@worker.task("shop.tax")
def tax(amount: int, country: str) -> dict:
    return {"tax": amount * 19 // 100}

worker.run()
PYTHON
  python_worker python
  # The library of the last release, which the programs of its users still have.
  commit=$(awk 'NF && !/^#/ { last = $2 } END { print last }' "$top/qa/released/releases.txt")
  git -C "$top" archive --output "$work/$commit.tar" --prefix "$commit/" "$commit:runtime/clients/python/src"
  tar -xf "$work/$commit.tar" -C "$work"
  python_worker "python of $commit" "$work/$commit"
  stop_shop
  new_project python --lang python
  step python "$work/venv/bin/python" -m pip install --no-index --no-deps --force-reinstall distric-library/*.whl
  step python "$work/venv/bin/python" -m pytest
}

test_typescript() {
  start_shop typescript
  echo '{"private": true, "type": "module"}' >package.json
  step typescript npm install --no-audit --no-fund "$out"/distric-*.tgz
  cat >payout.js <<SCRIPT
import { Client } from "distric";

const client = new Client({ url: "http://$http" });
const payout = await client.run("payout", { id: "p1", amount: 1500 });
await payout.signal("approved", { ok: true });
console.log(await payout.result());
SCRIPT
  step typescript env "DISTRIC_KEY=$(cat data/key)" node payout.js
  grep -q 'paid.*1500' "$work/step.log" || fail "typescript: the result is $(cat "$work/step.log")"
  stop_shop
  new_project typescript --lang typescript
  step typescript npm install --no-audit --no-fund
  # A project of another release has another file.
  mv distric-library/*.tgz distric-library/distric-1.0.tgz
  sed -i "s/distric-$version.tgz/distric-1.0.tgz/" package.json package-lock.json
  step typescript distric init --lang typescript --update-library
  step typescript sh -ec "$(sed -n 's/^next, in the project: //p' "$work/step.log"); npm ci"
  # One of the tests runs a task with a real node.
  step typescript npm test
  grep -q ' pass 2$' "$work/step.log" || fail "typescript: $(cat "$work/step.log")"
}

# The tests of the project run its worker with a real node.
maven_project() {
  new_project "$1" --lang "$1"
  # Maven must find the libraries in the project, and not among those of an earlier test.
  rm -rf "$work/repository/io/distric"
  step "$1" mvn -B "-Dmaven.repo.local=$work/repository" test
  grep -q 'Tests run: 2, Failures: 0' "$work/step.log" || fail "$1: $(cat "$work/step.log")"
}

test_java() { maven_project java; }

test_vertx() { maven_project vertx; }
