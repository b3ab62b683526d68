from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class WorkerMessage(_message.Message):
    __slots__ = ("hello", "reports", "secret_problems", "live_logs")
    HELLO_FIELD_NUMBER: _ClassVar[int]
    REPORTS_FIELD_NUMBER: _ClassVar[int]
    SECRET_PROBLEMS_FIELD_NUMBER: _ClassVar[int]
    LIVE_LOGS_FIELD_NUMBER: _ClassVar[int]
    hello: Hello
    reports: Reports
    secret_problems: SecretProblems
    live_logs: LiveLogs
    def __init__(self, hello: _Optional[_Union[Hello, _Mapping]] = ..., reports: _Optional[_Union[Reports, _Mapping]] = ..., secret_problems: _Optional[_Union[SecretProblems, _Mapping]] = ..., live_logs: _Optional[_Union[LiveLogs, _Mapping]] = ...) -> None: ...

class Hello(_message.Message):
    __slots__ = ("protocol", "worker", "boot", "task_types", "slots", "zone", "version", "labels", "instances", "resources", "confirms_ends")
    class LabelsEntry(_message.Message):
        __slots__ = ("key", "value")
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    PROTOCOL_FIELD_NUMBER: _ClassVar[int]
    WORKER_FIELD_NUMBER: _ClassVar[int]
    BOOT_FIELD_NUMBER: _ClassVar[int]
    TASK_TYPES_FIELD_NUMBER: _ClassVar[int]
    SLOTS_FIELD_NUMBER: _ClassVar[int]
    ZONE_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    LABELS_FIELD_NUMBER: _ClassVar[int]
    INSTANCES_FIELD_NUMBER: _ClassVar[int]
    RESOURCES_FIELD_NUMBER: _ClassVar[int]
    CONFIRMS_ENDS_FIELD_NUMBER: _ClassVar[int]
    protocol: int
    worker: str
    boot: str
    task_types: _containers.RepeatedCompositeFieldContainer[TaskType]
    slots: int
    zone: str
    version: str
    labels: _containers.ScalarMap[str, str]
    instances: int
    resources: Resources
    confirms_ends: bool
    def __init__(self, protocol: _Optional[int] = ..., worker: _Optional[str] = ..., boot: _Optional[str] = ..., task_types: _Optional[_Iterable[_Union[TaskType, _Mapping]]] = ..., slots: _Optional[int] = ..., zone: _Optional[str] = ..., version: _Optional[str] = ..., labels: _Optional[_Mapping[str, str]] = ..., instances: _Optional[int] = ..., resources: _Optional[_Union[Resources, _Mapping]] = ..., confirms_ends: _Optional[bool] = ...) -> None: ...

class Resources(_message.Message):
    __slots__ = ("cores", "cpu_used_millicores", "memory_limit_bytes", "memory_used_bytes", "host_name", "certificate_end_millis")
    CORES_FIELD_NUMBER: _ClassVar[int]
    CPU_USED_MILLICORES_FIELD_NUMBER: _ClassVar[int]
    MEMORY_LIMIT_BYTES_FIELD_NUMBER: _ClassVar[int]
    MEMORY_USED_BYTES_FIELD_NUMBER: _ClassVar[int]
    HOST_NAME_FIELD_NUMBER: _ClassVar[int]
    CERTIFICATE_END_MILLIS_FIELD_NUMBER: _ClassVar[int]
    cores: int
    cpu_used_millicores: int
    memory_limit_bytes: int
    memory_used_bytes: int
    host_name: str
    certificate_end_millis: int
    def __init__(self, cores: _Optional[int] = ..., cpu_used_millicores: _Optional[int] = ..., memory_limit_bytes: _Optional[int] = ..., memory_used_bytes: _Optional[int] = ..., host_name: _Optional[str] = ..., certificate_end_millis: _Optional[int] = ...) -> None: ...

class TaskType(_message.Message):
    __slots__ = ("name", "slots", "running", "hideable", "secrets", "connections", "signature", "isolates", "isolated_slots", "stuck", "command", "detached", "accepts_isolation", "isolated_by_default", "guards")
    NAME_FIELD_NUMBER: _ClassVar[int]
    SLOTS_FIELD_NUMBER: _ClassVar[int]
    RUNNING_FIELD_NUMBER: _ClassVar[int]
    HIDEABLE_FIELD_NUMBER: _ClassVar[int]
    SECRETS_FIELD_NUMBER: _ClassVar[int]
    CONNECTIONS_FIELD_NUMBER: _ClassVar[int]
    SIGNATURE_FIELD_NUMBER: _ClassVar[int]
    ISOLATES_FIELD_NUMBER: _ClassVar[int]
    ISOLATED_SLOTS_FIELD_NUMBER: _ClassVar[int]
    STUCK_FIELD_NUMBER: _ClassVar[int]
    COMMAND_FIELD_NUMBER: _ClassVar[int]
    DETACHED_FIELD_NUMBER: _ClassVar[int]
    ACCEPTS_ISOLATION_FIELD_NUMBER: _ClassVar[int]
    ISOLATED_BY_DEFAULT_FIELD_NUMBER: _ClassVar[int]
    GUARDS_FIELD_NUMBER: _ClassVar[int]
    name: str
    slots: int
    running: int
    hideable: bool
    secrets: bool
    connections: bool
    signature: Signature
    isolates: bool
    isolated_slots: int
    stuck: int
    command: bool
    detached: bool
    accepts_isolation: bool
    isolated_by_default: bool
    guards: bool
    def __init__(self, name: _Optional[str] = ..., slots: _Optional[int] = ..., running: _Optional[int] = ..., hideable: _Optional[bool] = ..., secrets: _Optional[bool] = ..., connections: _Optional[bool] = ..., signature: _Optional[_Union[Signature, _Mapping]] = ..., isolates: _Optional[bool] = ..., isolated_slots: _Optional[int] = ..., stuck: _Optional[int] = ..., command: _Optional[bool] = ..., detached: _Optional[bool] = ..., accepts_isolation: _Optional[bool] = ..., isolated_by_default: _Optional[bool] = ..., guards: _Optional[bool] = ...) -> None: ...

class Signature(_message.Message):
    __slots__ = ("summary", "parameters", "accepts_others", "results")
    SUMMARY_FIELD_NUMBER: _ClassVar[int]
    PARAMETERS_FIELD_NUMBER: _ClassVar[int]
    ACCEPTS_OTHERS_FIELD_NUMBER: _ClassVar[int]
    RESULTS_FIELD_NUMBER: _ClassVar[int]
    summary: str
    parameters: _containers.RepeatedCompositeFieldContainer[Parameter]
    accepts_others: bool
    results: _containers.RepeatedCompositeFieldContainer[ResultField]
    def __init__(self, summary: _Optional[str] = ..., parameters: _Optional[_Iterable[_Union[Parameter, _Mapping]]] = ..., accepts_others: _Optional[bool] = ..., results: _Optional[_Iterable[_Union[ResultField, _Mapping]]] = ...) -> None: ...

class ResultField(_message.Message):
    __slots__ = ("name", "shape")
    NAME_FIELD_NUMBER: _ClassVar[int]
    SHAPE_FIELD_NUMBER: _ClassVar[int]
    name: str
    shape: Parameter.Shape
    def __init__(self, name: _Optional[str] = ..., shape: _Optional[_Union[Parameter.Shape, str]] = ...) -> None: ...

class Parameter(_message.Message):
    __slots__ = ("name", "shape", "required")
    class Shape(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = ()
        SHAPE_ANY: _ClassVar[Parameter.Shape]
        SHAPE_TEXT: _ClassVar[Parameter.Shape]
        SHAPE_NUMBER: _ClassVar[Parameter.Shape]
        SHAPE_BOOLEAN: _ClassVar[Parameter.Shape]
        SHAPE_LIST: _ClassVar[Parameter.Shape]
        SHAPE_MAP: _ClassVar[Parameter.Shape]
    SHAPE_ANY: Parameter.Shape
    SHAPE_TEXT: Parameter.Shape
    SHAPE_NUMBER: Parameter.Shape
    SHAPE_BOOLEAN: Parameter.Shape
    SHAPE_LIST: Parameter.Shape
    SHAPE_MAP: Parameter.Shape
    NAME_FIELD_NUMBER: _ClassVar[int]
    SHAPE_FIELD_NUMBER: _ClassVar[int]
    REQUIRED_FIELD_NUMBER: _ClassVar[int]
    name: str
    shape: Parameter.Shape
    required: bool
    def __init__(self, name: _Optional[str] = ..., shape: _Optional[_Union[Parameter.Shape, str]] = ..., required: _Optional[bool] = ...) -> None: ...

class Reports(_message.Message):
    __slots__ = ("id", "partition", "reports")
    ID_FIELD_NUMBER: _ClassVar[int]
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    REPORTS_FIELD_NUMBER: _ClassVar[int]
    id: int
    partition: int
    reports: _containers.RepeatedCompositeFieldContainer[Report]
    def __init__(self, id: _Optional[int] = ..., partition: _Optional[int] = ..., reports: _Optional[_Iterable[_Union[Report, _Mapping]]] = ...) -> None: ...

class Report(_message.Message):
    __slots__ = ("task", "attempt", "completed", "failed", "released", "ended", "log")
    TASK_FIELD_NUMBER: _ClassVar[int]
    ATTEMPT_FIELD_NUMBER: _ClassVar[int]
    COMPLETED_FIELD_NUMBER: _ClassVar[int]
    FAILED_FIELD_NUMBER: _ClassVar[int]
    RELEASED_FIELD_NUMBER: _ClassVar[int]
    ENDED_FIELD_NUMBER: _ClassVar[int]
    LOG_FIELD_NUMBER: _ClassVar[int]
    task: bytes
    attempt: int
    completed: bytes
    failed: Failure
    released: Released
    ended: Ended
    log: Log
    def __init__(self, task: _Optional[bytes] = ..., attempt: _Optional[int] = ..., completed: _Optional[bytes] = ..., failed: _Optional[_Union[Failure, _Mapping]] = ..., released: _Optional[_Union[Released, _Mapping]] = ..., ended: _Optional[_Union[Ended, _Mapping]] = ..., log: _Optional[_Union[Log, _Mapping]] = ...) -> None: ...

class Log(_message.Message):
    __slots__ = ("lines", "dropped")
    LINES_FIELD_NUMBER: _ClassVar[int]
    DROPPED_FIELD_NUMBER: _ClassVar[int]
    lines: _containers.RepeatedCompositeFieldContainer[LogLine]
    dropped: int
    def __init__(self, lines: _Optional[_Iterable[_Union[LogLine, _Mapping]]] = ..., dropped: _Optional[int] = ...) -> None: ...

class LiveLogs(_message.Message):
    __slots__ = ("partition", "attempts")
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    ATTEMPTS_FIELD_NUMBER: _ClassVar[int]
    partition: int
    attempts: _containers.RepeatedCompositeFieldContainer[LiveLog]
    def __init__(self, partition: _Optional[int] = ..., attempts: _Optional[_Iterable[_Union[LiveLog, _Mapping]]] = ...) -> None: ...

class LiveLog(_message.Message):
    __slots__ = ("task", "attempt", "log")
    TASK_FIELD_NUMBER: _ClassVar[int]
    ATTEMPT_FIELD_NUMBER: _ClassVar[int]
    LOG_FIELD_NUMBER: _ClassVar[int]
    task: bytes
    attempt: int
    log: Log
    def __init__(self, task: _Optional[bytes] = ..., attempt: _Optional[int] = ..., log: _Optional[_Union[Log, _Mapping]] = ...) -> None: ...

class LogLine(_message.Message):
    __slots__ = ("time_millis", "level", "text")
    class Level(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = ()
        LEVEL_INFO: _ClassVar[LogLine.Level]
        LEVEL_DEBUG: _ClassVar[LogLine.Level]
        LEVEL_WARN: _ClassVar[LogLine.Level]
        LEVEL_ERROR: _ClassVar[LogLine.Level]
    LEVEL_INFO: LogLine.Level
    LEVEL_DEBUG: LogLine.Level
    LEVEL_WARN: LogLine.Level
    LEVEL_ERROR: LogLine.Level
    TIME_MILLIS_FIELD_NUMBER: _ClassVar[int]
    LEVEL_FIELD_NUMBER: _ClassVar[int]
    TEXT_FIELD_NUMBER: _ClassVar[int]
    time_millis: int
    level: LogLine.Level
    text: str
    def __init__(self, time_millis: _Optional[int] = ..., level: _Optional[_Union[LogLine.Level, str]] = ..., text: _Optional[str] = ...) -> None: ...

class Failure(_message.Message):
    __slots__ = ("code", "message", "exact_code", "retry_after_millis", "retryable", "details", "delivery")
    class Delivery(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = ()
        DELIVERY_UNREPORTED: _ClassVar[Failure.Delivery]
        DELIVERY_NOT_SENT: _ClassVar[Failure.Delivery]
        DELIVERY_BLOCKED: _ClassVar[Failure.Delivery]
        DELIVERY_UNKNOWN: _ClassVar[Failure.Delivery]
        DELIVERY_ANSWERED: _ClassVar[Failure.Delivery]
        DELIVERY_NOT_RESENT: _ClassVar[Failure.Delivery]
    DELIVERY_UNREPORTED: Failure.Delivery
    DELIVERY_NOT_SENT: Failure.Delivery
    DELIVERY_BLOCKED: Failure.Delivery
    DELIVERY_UNKNOWN: Failure.Delivery
    DELIVERY_ANSWERED: Failure.Delivery
    DELIVERY_NOT_RESENT: Failure.Delivery
    CODE_FIELD_NUMBER: _ClassVar[int]
    MESSAGE_FIELD_NUMBER: _ClassVar[int]
    EXACT_CODE_FIELD_NUMBER: _ClassVar[int]
    RETRY_AFTER_MILLIS_FIELD_NUMBER: _ClassVar[int]
    RETRYABLE_FIELD_NUMBER: _ClassVar[int]
    DETAILS_FIELD_NUMBER: _ClassVar[int]
    DELIVERY_FIELD_NUMBER: _ClassVar[int]
    code: str
    message: str
    exact_code: str
    retry_after_millis: int
    retryable: bool
    details: str
    delivery: Failure.Delivery
    def __init__(self, code: _Optional[str] = ..., message: _Optional[str] = ..., exact_code: _Optional[str] = ..., retry_after_millis: _Optional[int] = ..., retryable: _Optional[bool] = ..., details: _Optional[str] = ..., delivery: _Optional[_Union[Failure.Delivery, str]] = ...) -> None: ...

class Released(_message.Message):
    __slots__ = ("reason", "progress")
    class Progress(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
        __slots__ = ()
        PROGRESS_UNKNOWN: _ClassVar[Released.Progress]
        PROGRESS_REFUSED: _ClassVar[Released.Progress]
        PROGRESS_BEGUN: _ClassVar[Released.Progress]
        PROGRESS_COMMAND_STOPPED: _ClassVar[Released.Progress]
    PROGRESS_UNKNOWN: Released.Progress
    PROGRESS_REFUSED: Released.Progress
    PROGRESS_BEGUN: Released.Progress
    PROGRESS_COMMAND_STOPPED: Released.Progress
    REASON_FIELD_NUMBER: _ClassVar[int]
    PROGRESS_FIELD_NUMBER: _ClassVar[int]
    reason: str
    progress: Released.Progress
    def __init__(self, reason: _Optional[str] = ..., progress: _Optional[_Union[Released.Progress, str]] = ...) -> None: ...

class Ended(_message.Message):
    __slots__ = ()
    def __init__(self) -> None: ...

class CoordinatorMessage(_message.Message):
    __slots__ = ("welcome", "assignments", "acknowledgement", "scale", "check_secrets")
    WELCOME_FIELD_NUMBER: _ClassVar[int]
    ASSIGNMENTS_FIELD_NUMBER: _ClassVar[int]
    ACKNOWLEDGEMENT_FIELD_NUMBER: _ClassVar[int]
    SCALE_FIELD_NUMBER: _ClassVar[int]
    CHECK_SECRETS_FIELD_NUMBER: _ClassVar[int]
    welcome: Welcome
    assignments: Assignments
    acknowledgement: Acknowledgement
    scale: Scale
    check_secrets: CheckSecrets
    def __init__(self, welcome: _Optional[_Union[Welcome, _Mapping]] = ..., assignments: _Optional[_Union[Assignments, _Mapping]] = ..., acknowledgement: _Optional[_Union[Acknowledgement, _Mapping]] = ..., scale: _Optional[_Union[Scale, _Mapping]] = ..., check_secrets: _Optional[_Union[CheckSecrets, _Mapping]] = ...) -> None: ...

class Welcome(_message.Message):
    __slots__ = ("protocol", "coordinator", "partitions", "leads", "lease_millis", "coordinators", "result_bytes_max", "live_logs", "cluster", "replaces")
    class CoordinatorsEntry(_message.Message):
        __slots__ = ("key", "value")
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    PROTOCOL_FIELD_NUMBER: _ClassVar[int]
    COORDINATOR_FIELD_NUMBER: _ClassVar[int]
    PARTITIONS_FIELD_NUMBER: _ClassVar[int]
    LEADS_FIELD_NUMBER: _ClassVar[int]
    LEASE_MILLIS_FIELD_NUMBER: _ClassVar[int]
    COORDINATORS_FIELD_NUMBER: _ClassVar[int]
    RESULT_BYTES_MAX_FIELD_NUMBER: _ClassVar[int]
    LIVE_LOGS_FIELD_NUMBER: _ClassVar[int]
    CLUSTER_FIELD_NUMBER: _ClassVar[int]
    REPLACES_FIELD_NUMBER: _ClassVar[int]
    protocol: int
    coordinator: str
    partitions: int
    leads: _containers.RepeatedScalarFieldContainer[int]
    lease_millis: int
    coordinators: _containers.ScalarMap[str, str]
    result_bytes_max: int
    live_logs: bool
    cluster: str
    replaces: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, protocol: _Optional[int] = ..., coordinator: _Optional[str] = ..., partitions: _Optional[int] = ..., leads: _Optional[_Iterable[int]] = ..., lease_millis: _Optional[int] = ..., coordinators: _Optional[_Mapping[str, str]] = ..., result_bytes_max: _Optional[int] = ..., live_logs: _Optional[bool] = ..., cluster: _Optional[str] = ..., replaces: _Optional[_Iterable[str]] = ...) -> None: ...

class Assignments(_message.Message):
    __slots__ = ("partition", "term", "complete", "start", "cancel", "awaited")
    PARTITION_FIELD_NUMBER: _ClassVar[int]
    TERM_FIELD_NUMBER: _ClassVar[int]
    COMPLETE_FIELD_NUMBER: _ClassVar[int]
    START_FIELD_NUMBER: _ClassVar[int]
    CANCEL_FIELD_NUMBER: _ClassVar[int]
    AWAITED_FIELD_NUMBER: _ClassVar[int]
    partition: int
    term: int
    complete: bool
    start: _containers.RepeatedCompositeFieldContainer[Assignment]
    cancel: _containers.RepeatedScalarFieldContainer[bytes]
    awaited: _containers.RepeatedCompositeFieldContainer[AwaitedEnd]
    def __init__(self, partition: _Optional[int] = ..., term: _Optional[int] = ..., complete: _Optional[bool] = ..., start: _Optional[_Iterable[_Union[Assignment, _Mapping]]] = ..., cancel: _Optional[_Iterable[bytes]] = ..., awaited: _Optional[_Iterable[_Union[AwaitedEnd, _Mapping]]] = ...) -> None: ...

class AwaitedEnd(_message.Message):
    __slots__ = ("task", "attempt")
    TASK_FIELD_NUMBER: _ClassVar[int]
    ATTEMPT_FIELD_NUMBER: _ClassVar[int]
    task: bytes
    attempt: int
    def __init__(self, task: _Optional[bytes] = ..., attempt: _Optional[int] = ...) -> None: ...

class Assignment(_message.Message):
    __slots__ = ("task", "instance", "step", "type", "attempt", "millis_left", "idempotency_key", "input", "traceparent", "secrets", "connection", "exclusive", "at_most_once", "tracestate", "isolation", "safe_defaults", "guard")
    TASK_FIELD_NUMBER: _ClassVar[int]
    INSTANCE_FIELD_NUMBER: _ClassVar[int]
    STEP_FIELD_NUMBER: _ClassVar[int]
    TYPE_FIELD_NUMBER: _ClassVar[int]
    ATTEMPT_FIELD_NUMBER: _ClassVar[int]
    MILLIS_LEFT_FIELD_NUMBER: _ClassVar[int]
    IDEMPOTENCY_KEY_FIELD_NUMBER: _ClassVar[int]
    INPUT_FIELD_NUMBER: _ClassVar[int]
    TRACEPARENT_FIELD_NUMBER: _ClassVar[int]
    SECRETS_FIELD_NUMBER: _ClassVar[int]
    CONNECTION_FIELD_NUMBER: _ClassVar[int]
    EXCLUSIVE_FIELD_NUMBER: _ClassVar[int]
    AT_MOST_ONCE_FIELD_NUMBER: _ClassVar[int]
    TRACESTATE_FIELD_NUMBER: _ClassVar[int]
    ISOLATION_FIELD_NUMBER: _ClassVar[int]
    SAFE_DEFAULTS_FIELD_NUMBER: _ClassVar[int]
    GUARD_FIELD_NUMBER: _ClassVar[int]
    task: bytes
    instance: bytes
    step: str
    type: str
    attempt: int
    millis_left: int
    idempotency_key: str
    input: bytes
    traceparent: str
    secrets: _containers.RepeatedCompositeFieldContainer[SecretText]
    connection: Connection
    exclusive: bool
    at_most_once: bool
    tracestate: str
    isolation: Isolation
    safe_defaults: bool
    guard: Guard
    def __init__(self, task: _Optional[bytes] = ..., instance: _Optional[bytes] = ..., step: _Optional[str] = ..., type: _Optional[str] = ..., attempt: _Optional[int] = ..., millis_left: _Optional[int] = ..., idempotency_key: _Optional[str] = ..., input: _Optional[bytes] = ..., traceparent: _Optional[str] = ..., secrets: _Optional[_Iterable[_Union[SecretText, _Mapping]]] = ..., connection: _Optional[_Union[Connection, _Mapping]] = ..., exclusive: _Optional[bool] = ..., at_most_once: _Optional[bool] = ..., tracestate: _Optional[str] = ..., isolation: _Optional[_Union[Isolation, _Mapping]] = ..., safe_defaults: _Optional[bool] = ..., guard: _Optional[_Union[Guard, _Mapping]] = ...) -> None: ...

class Guard(_message.Message):
    __slots__ = ("instance", "chooser", "written", "reads")
    class Read(_message.Message):
        __slots__ = ("path", "by_step")
        PATH_FIELD_NUMBER: _ClassVar[int]
        BY_STEP_FIELD_NUMBER: _ClassVar[int]
        path: _containers.RepeatedScalarFieldContainer[str]
        by_step: bool
        def __init__(self, path: _Optional[_Iterable[str]] = ..., by_step: _Optional[bool] = ...) -> None: ...
    INSTANCE_FIELD_NUMBER: _ClassVar[int]
    CHOOSER_FIELD_NUMBER: _ClassVar[int]
    WRITTEN_FIELD_NUMBER: _ClassVar[int]
    READS_FIELD_NUMBER: _ClassVar[int]
    instance: bytes
    chooser: str
    written: _containers.RepeatedScalarFieldContainer[str]
    reads: _containers.RepeatedCompositeFieldContainer[Guard.Read]
    def __init__(self, instance: _Optional[bytes] = ..., chooser: _Optional[str] = ..., written: _Optional[_Iterable[str]] = ..., reads: _Optional[_Iterable[_Union[Guard.Read, _Mapping]]] = ...) -> None: ...

class Isolation(_message.Message):
    __slots__ = ("memory_bytes", "cpu_millis", "deny_network", "deny_processes")
    MEMORY_BYTES_FIELD_NUMBER: _ClassVar[int]
    CPU_MILLIS_FIELD_NUMBER: _ClassVar[int]
    DENY_NETWORK_FIELD_NUMBER: _ClassVar[int]
    DENY_PROCESSES_FIELD_NUMBER: _ClassVar[int]
    memory_bytes: int
    cpu_millis: int
    deny_network: bool
    deny_processes: bool
    def __init__(self, memory_bytes: _Optional[int] = ..., cpu_millis: _Optional[int] = ..., deny_network: _Optional[bool] = ..., deny_processes: _Optional[bool] = ...) -> None: ...

class SecretText(_message.Message):
    __slots__ = ("pointer", "parts")
    POINTER_FIELD_NUMBER: _ClassVar[int]
    PARTS_FIELD_NUMBER: _ClassVar[int]
    pointer: str
    parts: _containers.RepeatedCompositeFieldContainer[TextPart]
    def __init__(self, pointer: _Optional[str] = ..., parts: _Optional[_Iterable[_Union[TextPart, _Mapping]]] = ...) -> None: ...

class TextPart(_message.Message):
    __slots__ = ("text", "secret")
    TEXT_FIELD_NUMBER: _ClassVar[int]
    SECRET_FIELD_NUMBER: _ClassVar[int]
    text: str
    secret: str
    def __init__(self, text: _Optional[str] = ..., secret: _Optional[str] = ...) -> None: ...

class Connection(_message.Message):
    __slots__ = ("name", "settings", "secrets")
    NAME_FIELD_NUMBER: _ClassVar[int]
    SETTINGS_FIELD_NUMBER: _ClassVar[int]
    SECRETS_FIELD_NUMBER: _ClassVar[int]
    name: str
    settings: bytes
    secrets: _containers.RepeatedCompositeFieldContainer[SecretText]
    def __init__(self, name: _Optional[str] = ..., settings: _Optional[bytes] = ..., secrets: _Optional[_Iterable[_Union[SecretText, _Mapping]]] = ...) -> None: ...

class CheckSecrets(_message.Message):
    __slots__ = ("id", "names")
    ID_FIELD_NUMBER: _ClassVar[int]
    NAMES_FIELD_NUMBER: _ClassVar[int]
    id: int
    names: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, id: _Optional[int] = ..., names: _Optional[_Iterable[str]] = ...) -> None: ...

class SecretProblems(_message.Message):
    __slots__ = ("id", "problems", "warnings")
    class ProblemsEntry(_message.Message):
        __slots__ = ("key", "value")
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    class WarningsEntry(_message.Message):
        __slots__ = ("key", "value")
        KEY_FIELD_NUMBER: _ClassVar[int]
        VALUE_FIELD_NUMBER: _ClassVar[int]
        key: str
        value: str
        def __init__(self, key: _Optional[str] = ..., value: _Optional[str] = ...) -> None: ...
    ID_FIELD_NUMBER: _ClassVar[int]
    PROBLEMS_FIELD_NUMBER: _ClassVar[int]
    WARNINGS_FIELD_NUMBER: _ClassVar[int]
    id: int
    problems: _containers.ScalarMap[str, str]
    warnings: _containers.ScalarMap[str, str]
    def __init__(self, id: _Optional[int] = ..., problems: _Optional[_Mapping[str, str]] = ..., warnings: _Optional[_Mapping[str, str]] = ...) -> None: ...

class Scale(_message.Message):
    __slots__ = ("instances",)
    INSTANCES_FIELD_NUMBER: _ClassVar[int]
    instances: int
    def __init__(self, instances: _Optional[int] = ...) -> None: ...

class Acknowledgement(_message.Message):
    __slots__ = ("id", "stored")
    ID_FIELD_NUMBER: _ClassVar[int]
    STORED_FIELD_NUMBER: _ClassVar[int]
    id: int
    stored: bool
    def __init__(self, id: _Optional[int] = ..., stored: _Optional[bool] = ...) -> None: ...
