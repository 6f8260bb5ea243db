"""Runs a command with a stand-in for Maven Central's Publisher Portal in RELEASE_CENTRAL_URL and RELEASE_CENTRAL_TOKEN."""

import base64
import email
import io
import json
import os
import subprocess
import sys
import threading
import uuid
from http.server import BaseHTTPRequestHandler, HTTPServer
from xml.etree import ElementTree
from zipfile import ZipFile

TOKEN = "user:password"
API = "/api/v1/publisher"
# The responses to each deployment's status requests. The last one repeats.
statuses = {}


def validate(bundle):
    errors = {}
    for name in bundle.namelist():
        if name.endswith(".pom"):
            dependencies = ElementTree.fromstring(bundle.read(name)).iterfind("{*}dependencies/{*}dependency")
            if not all(dependency.findtext("{*}version") for dependency in dependencies):
                errors[name] = ["Dependency version information is missing"]
    return {"deploymentState": "FAILED" if errors else "VALIDATED", "errors": errors}


class Portal(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.headers["Authorization"] != "Bearer " + base64.b64encode(TOKEN.encode()).decode():
            self.send_error(401)
        elif self.path == f"{API}/upload?publishingType=USER_MANAGED":
            self.upload(email.message_from_bytes(self.headers.as_bytes() + body))
        elif remaining := statuses.get(self.path.removeprefix(f"{API}/status?id=")):
            self.respond(200, json.dumps(remaining.pop(0) if len(remaining) > 1 else remaining[0]))
        else:
            self.send_error(404)

    def upload(self, form):
        (part,) = (each for each in form.get_payload() if each.get_param("name", header="Content-Disposition") == "bundle")
        deployment = str(uuid.uuid4())
        statuses[deployment] = [{"deploymentState": "VALIDATING"}, validate(ZipFile(io.BytesIO(part.get_payload(decode=True))))]
        self.respond(201, deployment)

    def respond(self, code, text):
        self.send_response(code)
        self.end_headers()
        self.wfile.write(text.encode())


server = HTTPServer(("127.0.0.1", 0), Portal)
threading.Thread(target=server.serve_forever, daemon=True).start()
os.environ.update(RELEASE_CENTRAL_URL=f"http://127.0.0.1:{server.server_port}", RELEASE_CENTRAL_TOKEN=TOKEN)
sys.exit(subprocess.call(sys.argv[1:]))
