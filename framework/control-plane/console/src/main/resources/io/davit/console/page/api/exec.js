// Runs a command with a TTY in a container. The protocol is v4.channel.k8s.io: the first byte of a message names the stream.
import { permission } from './access.js';
import { url } from './client.js';
import { key } from './session.js';

const STDIN = 0;
const STATUS = 3;
const RESIZE = 4;

/** Pasted text is split, because servers limit the size of a message. */
const LARGEST_MESSAGE = 16_384;

/** A WebSocket handshake is a GET, and newer servers also require `create` for it. */
export const toExec = (kind, target) => ['get', 'create'].map(verb => permission(verb, kind, { ...target, subresource: 'exec' }));

/** `onOutput` receives bytes. `onEnd` receives `{wasOpen, status}`, with the Status that the server sent, if any. */
export function exec(path, container, command, { onOutput, onEnd }) {
  const address = url(`${path}/exec`, { container, command, stdin: true, stdout: true, tty: true });
  const socket = new WebSocket(location.origin.replace('http', 'ws') + address, ['v4.channel.k8s.io', `key.console.davit.io.${key()}`]);
  const outcome = { wasOpen: false };
  const opened = new Promise(resolve => (socket.onopen = resolve)).then(() => (outcome.wasOpen = true));
  socket.binaryType = 'arraybuffer';
  socket.onmessage = ({ data }) => {
    const message = new Uint8Array(data);
    const bytes = message.subarray(1);
    if (message[0] !== STATUS) onOutput(bytes);
    else if (bytes.length) outcome.status = JSON.parse(new TextDecoder().decode(bytes));
  };
  socket.onclose = () => onEnd(outcome);
  const send = (stream, bytes) => opened.then(() => {
    for (let at = 0; at < bytes.length && socket.readyState === WebSocket.OPEN; at += LARGEST_MESSAGE) {
      socket.send(Uint8Array.of(stream, ...bytes.subarray(at, at + LARGEST_MESSAGE)));
    }
  });
  return {
    write: bytes => send(STDIN, bytes),
    resize: ({ cols, rows }) => send(RESIZE, new TextEncoder().encode(JSON.stringify({ Width: cols, Height: rows }))),
    close() {
      socket.onclose = null;
      socket.onmessage = null;
      socket.close();
    },
  };
}
