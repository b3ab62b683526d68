/*
 * Interface of task plugins in C. A shared library defines `distric_task_plugin`; see docs/connect/c.md.
 *
 * All texts are UTF-8 and end with a zero byte. The node calls the functions in a process of their own,
 * one at a time and always on the same thread.
 */
#ifndef DISTRIC_TASK_H
#define DISTRIC_TASK_H

#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>

#ifdef __cplusplus
extern "C" {
#endif

/* Results of `execute`. */
#define DISTRIC_COMPLETED 0
#define DISTRIC_FAILED 1   /* another attempt may succeed */
#define DISTRIC_REJECTED 2 /* another attempt cannot succeed */

/* Levels of log lines. */
#define DISTRIC_LOG_DEBUG 0
#define DISTRIC_LOG_INFO 1
#define DISTRIC_LOG_WARN 2
#define DISTRIC_LOG_ERROR 3

/* One attempt to run a task. Valid until `execute` returns. */
typedef struct {
    const char* instance_id;     /* workflow instance */
    const char* task_id;         /* the same for all attempts */
    const char* step_id;         /* name of the task in its workflow */
    const char* idempotency_key; /* send it to other systems, so that they recognize repeated requests */
    const char* traceparent;     /* header for requests to other systems, or NULL if the task has none */
    int64_t deadline;            /* end of the time limit, in milliseconds since 1970 */
    int32_t attempt;             /* number of the attempt, starting from 1 */
    volatile int32_t stop;       /* 1 after the time limit or a cancellation: return within a second */

    /* Adds a line to the log of the attempt, which keeps it also after a crash. Any thread can call it. */
    void (*log)(int32_t level, const char* text);
} task_context_t;

/* Formats a line like printf, and adds it to the log of the attempt. Does nothing if `ctx->log` is NULL. */
__attribute__((format(printf, 3, 4))) static inline void distric_log(
    const task_context_t* ctx, int32_t level, const char* format, ...) {
    /* Much longer than a line of the log, so that the node can mask a secret at the end of that line. */
    char text[16384];
    va_list arguments;
    va_start(arguments, format);
    int length = vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (length >= 0 && ctx->log != NULL) {
        ctx->log(level, text);
    }
}

typedef struct {
    /* The task type that workflows use, such as "acme.discount". */
    const char* (*get_name)(void);

    /*
     * Runs an attempt. `input` is a JSON object with the parameters of the task. `*output` is NULL, and can
     * be set to a JSON object: to the result or, after a failure, to {"code": "...", "message": "..."}.
     */
    int (*execute)(task_context_t* ctx, const void* input, void** output);

    /* Releases an output of `execute` after the node has read it. Can be NULL. */
    void (*cleanup)(void* output);

    /*
     * Checks the constant parameters of a task, a JSON object, when its workflow is applied. Returns 0 if
     * they are valid. Can be NULL.
     */
    int (*validate)(const void* config);
} task_plugin_t;

__attribute__((visibility("default"))) extern const task_plugin_t distric_task_plugin;

#ifdef __cplusplus
}
#endif

#endif
