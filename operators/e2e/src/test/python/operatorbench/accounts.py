"""The external service of the soak test."""

import contextlib
import http.server
import random
import threading
from collections.abc import Iterator

FAILURE_RATE = 0.03


@contextlib.contextmanager
def serving(plans: dict[str, str]) -> Iterator[str]:
    """Stores each account's plan in the dictionary, and yields the service's URL. Some calls fail after they took effect."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_PUT(self) -> None:
            name, _, plan = self.path[1:].partition("?")
            plans[name] = plan
            self.respond()

        def do_DELETE(self) -> None:
            plans.pop(self.path[1:], None)
            self.respond()

        def respond(self) -> None:
            self.send_response_only(503 if random.random() < FAILURE_RATE else 204)
            self.end_headers()

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/"
        finally:
            server.shutdown()
