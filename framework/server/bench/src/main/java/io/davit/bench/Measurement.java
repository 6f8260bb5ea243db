package io.davit.bench;

/** The measurements, in table order. */
enum Measurement {
    STARTUP_EMPTY("startup, empty data directory", "s", "raw server"),
    STARTUP_WITH_DATA("startup, existing data", "s", "raw server"),
    MEMORY_IDLE("memory, idle", "MB", "raw server"),
    CREATE_COLD_1("create, 1 client, cold", "/s", ""),
    CREATE_COLD_16("create, 16 clients, cold", "/s", ""),
    GET_RATE("consistent GET, 16 clients", "/s", "raw server"),
    GET_CPU("  per server-CPU-second", "/s", "raw server"),
    GET_P50("  p50 latency", "ms", "raw server"),
    GET_P99("  p99 latency", "ms", "raw server"),
    GET_HTTP2_RATE("  over one HTTP/2 connection", "/s", "HTTP/1.1"),
    GET_HTTP2_CPU("  per server-CPU-second", "/s", "HTTP/1.1"),
    CREATE_1("create, 1 client", "/s", "append + fsync"),
    CREATE_16("create, 16 clients", "/s", "16 per fsync"),
    CREATE_CPU("  per server-CPU-second", "/s", "raw server"),
    CREATE_64("create, 64 clients", "/s", "64 per fsync"),
    UPDATE_16("update, 16 clients", "/s", "16 per fsync"),
    UPDATE_CPU("  per server-CPU-second", "/s", "raw server"),
    APPLY_16("server-side apply, 16 clients", "/s", "update"),
    APPLY_CPU("  per server-CPU-second", "/s", "update"),
    LIST_PAGES("LIST 500 per page, 4 clients", "pages/s", "raw server"),
    LIST_PAGES_CPU("  per server-CPU-second", "pages/s", "raw server"),
    LIST_ALL("LIST of all objects", "ms", "raw server"),
    LIST_SIZE("  response size", "MB", ""),
    LIST_TABLE("  as a Table", "ms", "as JSON"),
    LIST_TABLE_STALL("    slowest concurrent GET", "ms", ""),
    LIST_PROTOBUF("  as protobuf", "ms", "as JSON"),
    LIST_PROTOBUF_STALL("    slowest concurrent GET", "ms", ""),
    GET_FULL_RATE("consistent GET, 16 clients, when full", "/s", "when empty"),
    GET_FULL_CPU("  per server-CPU-second", "/s", "when empty"),
    CREATE_FULL_16("create, 16 clients, when full", "/s", "when empty"),
    CREATE_FULL_CPU("  per server-CPU-second", "/s", "when empty"),
    CREATE_FULL_1("create, 1 client, when full", "/s", "when empty"),
    GET_COST("CPU of a GET, when full", "µs", "before the fill"),
    CREATE_COST("CPU of a create, when full", "µs", "before the fill"),
    STORED_OBJECTS("  objects stored", "", "before the fill"),
    WATCH_EMPTY_CPU("watch, 100 connections: per delivery", "µs", "raw server"),
    WATCH_FULL_CPU("  when full", "µs", "when empty"),
    CREATE_WITHOUT_CEL_RULES("create of a custom resource, 16 clients", "/s", ""),
    CREATE_WITH_CEL_RULES("  with ten CEL rules", "/s", "without rules"),
    WATCH_LATENCY("watch: latency to the last watcher", "ms", "raw server"),
    WATCH_LATENCY_P99("  p99 latency", "ms", "raw server"),
    WATCH_CPU("  CPU per delivery", "µs", "raw server"),
    WATCH_MEMORY("  memory per connection", "KB", "raw server"),
    WATCH_LOST_EVENTS("  events lost", "", ""),
    MEMORY_LOADED("memory, after the load", "MB", "raw server"),
    MEMORY_RESTARTED("  after a restart and a LIST", "MB", "before"),
    HEAP_PER_OBJECT("live heap per stored object", "bytes", "its JSON"),
    LONGEST_GC_PAUSE("longest GC pause", "ms", ""),
    MEMORY_WITH_CRDS("memory with large CRDs", "MB", "idle"),
    CRD_COUNT("  CRDs of 130 KB each", "", "");

    private final String title;
    private final String unit;
    private final String baselineName;

    Measurement(String title, String unit, String baselineName) {
        this.title = title;
        this.unit = unit;
        this.baselineName = baselineName;
    }

    String title() {
        return title;
    }

    String unit() {
        return unit;
    }

    /** Returns the name of the measurement's baseline from the same run. */
    String baselineName() {
        return baselineName;
    }
}
