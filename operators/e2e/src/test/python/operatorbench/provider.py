"""The external service of the fleet benchmark."""

import contextlib
import http.server
import threading
import time
from collections.abc import Iterator


class Provider(http.server.ThreadingHTTPServer):
    """Responds to GET /NAME with a plan, and records when."""

    request_queue_size = 2048

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/"
        self.calls: dict[str, list[float]] = {}
        self.in_flight: set[object] = set()
        self.responsive = threading.Event()
        self.responsive.set()

    @contextlib.contextmanager
    def hanging(self) -> Iterator[None]:
        self.responsive.clear()
        try:
            yield
        finally:
            self.responsive.set()


class _Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Provider

    def do_GET(self) -> None:
        self.server.in_flight.add(self)
        self.server.responsive.wait()
        self.server.in_flight.remove(self)
        self.server.calls.setdefault(self.path[1:], []).append(time.monotonic())
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nfree")

    def handle(self) -> None:
        with contextlib.suppress(ConnectionError):  # the operator was stopped
            super().handle()


@contextlib.contextmanager
def serving() -> Iterator[Provider]:
    with Provider() as provider:
        threading.Thread(target=provider.serve_forever, daemon=True).start()
        try:
            yield provider
        finally:
            provider.shutdown()
