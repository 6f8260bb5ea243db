// JSON that keeps integers exact. One that a Number would round is a BigInt, and is written as it was read.

Object.assign(BigInt.prototype, {
  toJSON() {
    return /** @type {any} */ (JSON).rawJSON(String(this));
  },
});

/** @type {(name: string, value: any, context?: any) => any} */
const exact = (name, value, { source }) => (typeof value === 'number' && !Number.isSafeInteger(value) && /^-?\d+$/.test(source) ? BigInt(source) : value);

/** A reviver is slow, so it is only used for a text that may need it. @param {string} text */
export const parse = text => JSON.parse(text, /[:,[]\s*-?\d{16}/.test(text) ? exact : undefined);
