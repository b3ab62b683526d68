"""The parts of random catalogs. Each release gets those that it accepts.

The words with $ are filled in: $ID is a new name, $AFTER the order of a step, $TASK a task with
random options, $STEPS a block of further steps, $CALL a call of the partner, $RISK one that
often fails, $CHILD another workflow, and $FLOW the workflow that a rule is for.
"""

VALUES = [
    "1",
    "input.n",
    "input.v",
    "input.v.deep",
    "input.v > 1",
    "input.v ?? 0",
    "input.n * 2",
    "input.n / 3",
    "input.n / 3 * 3",
    "input.list[-1]",
    '"${input.id}-${input.v}"',
    "input.day > @2027-03-05T03:00:00Z",
    'hour(input.day, "America/New_York")',
    'date(input.day, "America/New_York")',
    'add_working_days(input.day, 1, "America/New_York")',
    "now() + input.pause > now()",
    "clock()",
    "instance.started_by",
]

PATHS = [
    "pay",
    "pay/${input.id}",
    "find?q=${input.id}",
    "${input.path}",
    "a/${input.path}/b",
    "a/${raw(input.path)}",
]

# Some calls have one of these in place of their URL.
CONNECTIONS = ['connection: "partner", path: "/busy"']

UNDOS = [
    *["undo { task u$ID: $CALL }"] * 4,
    "undo { task u$ID: $RISK with { timeout: 1s } }",
    "undo {}",
]

CONDITIONS = ["input.n != 1", "input.v > 1", "input.none == 1", "input.n < 3"]

TASK_OPTIONS = [
    "retry: { attempts: 2, backoff: fixed(100ms) }",
    'retry: { attempts: 3, backoff: fixed(50ms), on: ["http_400", "timeout"] }',
    'retry: { attempts: 3, backoff: fixed(50ms), on: ["worker_lost", "http_503"] }',
    "retry: 0",
    "optional: true",
    "exclusive: true",
    "at_most_once: true",
    "affinity: input.id",
    'idempotency_key: "${input.id}-$ID"',
    "read_only: true",
    "fail_if: result.body.n == 2",
    "concurrency: { key: input.id, max: 1 }",
    "fair: input.id",
    "start_timeout: 1s",
    "locality: prefer(host: input.id)",
    'locality: prefer(zone: "a")',
    'isolation: "process", start_timeout: 1s',
    "strict_effects: false",
]

DEFAULTS = [
    "deadline: 3s",
    "deadline: 20s",
    "strict_input: true",
    "strict_values: true",
    'strict_values: "all"',
    "strict_effects: true",
    "auto_undo: true",
    "auto_undo: false",
    "auto_retry: false",
    "retention: 1h",
]

HEADERS = [
    "input { id: string, n: int, v: any, day: any, list: any, path: any, pause: any }",
    "input { id: string, n: int, v: any, day: timestamp, list: any, path: any, pause: duration }",
    "key input.id",
    'key input.id with { on_running: "skip" }',
    'key input.id with { on_running: "wait" }',
    'key input.id with { on_running: "replace" }',
    "key input.id with { once: 5s }",
    'key input.id with { once: 5s, other_input: "fail" }',
    'key input.id with { once: 5s, other_input: "skip" }',
    "labels { customer: input.id, day: input.day }",
    "state { n: input.n }",
    'allow { start: ["client", "admin"], signal: ["client", "admin"] }',
    "on failure { compensate }",
    "on failure { compensate  task $ID: $CALL }",
    "on failure { task a$ID: $CALL  task b$ID: $CALL after a$ID  task c$ID: $CALL after b$ID }",
    "on failure { task $ID: core.echo { code: error.code } }",
    "output { v: input.v, code: first.result.status }",
]

# Both forms of workflows have these.
STEPS = [
    "$TASK",
    "task $ID: core.echo { v: first.result.body } $AFTER",
    'task $ID: core.fail { code: "effect_unknown" } $AFTER if input.n == 2'
    " undo { task u$ID: $CALL }",
    'task $ID: http.request { method: "PUT", url: "$URL" } $AFTER with { timeout: 1s }',
    'task $ID: http.get { url: "$URL" } $AFTER with { timeout: 1s }',
    'task $ID: http.post { connection: "partner", path: "/${input.path}" } $AFTER',
    "wait $ID: 300ms $AFTER",
    "wait $ID: input.pause $AFTER",
    'wait $ID: signal("go") $AFTER with { timeout: 4s }',
    'wait $ID: signal("go") $AFTER with { timeout: 1s, optional: true }',
    'wait $ID: signal("go") $AFTER with { until: clock() + 1s }',
    'wait $ID: signal("go") $AFTER with { until: clock() - 200ms }',
    'wait $ID: signal("go", "stop") $AFTER with { payload: { n: "int" }, timeout: 8s }',
    'wait $ID: signal("go") $AFTER with { roles: ["admin"], timeout: 8s }',
    'wait $ID: approval("go") $AFTER with { roles: ["admin"], timeout: 8s }',
    'wait $ID: signal("stop") $AFTER with { undo_on: ["stop"], ends_with_steps: true }'
    " while { $STEPS }",
    'wait $ID: signal("stop") $AFTER with { timeout: 2s, optional: true } while { $STEPS }',
    "foreach $ID: e$ID in input.list $AFTER with { parallel: 2 } { $STEPS }",
    "foreach $ID: e$ID in [1, 2] $AFTER with { parallel: 1 } { $STEPS }",
    "foreach $ID: e$ID in [1, 2] $AFTER with { optional: true } { $STEPS }",
    "foreach $ID: e$ID in [1, 2, 3] $AFTER with { parallel: 2, keep_going: 2 } { $STEPS }",
    "repeat $ID: until $ID.round == input.n $AFTER with { every: 100ms, max: 2 } { $STEPS }",
    "repeat $ID: until $ID.round == 3 $AFTER with { every: 100ms, max: 3 }"
    " { carry sum: input.n then $ID.sum + 1  $STEPS }",
    "workflow $ID: $CHILD $AFTER",
    "workflow $ID: $CHILD $AFTER with { optional: true }",
    "workflow $ID: $CHILD $AFTER with { detached: true }",
    'fail $ID: "declined" $AFTER if input.n == 0',
    "finish $ID: { early: true } $AFTER if input.n == 3",
]

GRAPH_STEPS = [
    "switch $ID: input.n $AFTER { case 1 { $STEPS } case 2 { $TASK } else { $STEPS } }",
    'escalate $ID: "by_hand" $AFTER if input.n == 1',
]

ORDERED_STEPS = [
    "commit",
    "if input.n > 1 { $STEPS } else { $TASK }",
    "parallel { $TASK  steps { $STEPS } }",
    "task $ID: $CALL with { timeout: 1s } undo { task u$ID: $CALL } on refusal { $TASK continue }",
    'task $ID: $CALL with { timeout: 1s } on refusal { fail f$ID: "refused" }',
    'task $ID: $RISK with { timeout: 1s, refusals: [404] } on refusal { escalate e$ID: "gone" }',
    'if input.n == 1 { $STEPS  escalate $ID: "by_hand" }',
    'wait $ID: signal("go") with { timeout: 1s } on timeout { $TASK  continue }',
]

ACTIONS = [
    "run $FLOW $INPUT",
    "run $FLOW $INPUT with { timeout: 1s, retry: 1 }",
    "run $FLOW $INPUT with { key: id }",
    'run $FLOW $INPUT with { key: id, on_running: "wait" }',
    'run $FLOW $INPUT with { key: id, on_running: "skip" }',
    'run $FLOW $INPUT with { key: id, on_running: "replace" }',
    'run $FLOW $INPUT with { key: id, on_running: "postpone", delay: 1s }',
    "run $FLOW $INPUT with { key: id, cooldown: 2s }",
    "run $FLOW $INPUT with { delay: 500ms }",
    "run $FLOW $INPUT  reply { n: n }",
    "signal $FLOW.go { n: n } with { key: id }",
    "signal $FLOW.go { n: n } with { key: id, drop: true }",
    "signal $FLOW.go { n: n } with { key: id, keep: 3s }",
    "signal $FLOW.go { n: n } with { key: id, start: $INPUT }",
    "signal $FLOW.stop with { labels: { customer: id } }",
    "cancel $FLOW with { key: id }",
]

SCHEDULE = 'schedule often "* * * * *" run $FLOW { id: "planned", n: 2, list: [1], path: "p" }'

ENDPOINT = """
endpoint lists { verify bearer(secret("hook"), { header: "X-Token" })  each items }
rule listed { when from_endpoint("lists")  emit "listed" }
"""
