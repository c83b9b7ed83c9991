// @ts-check
// The search takes a leading dash for "without", and a colon or a question mark for operators, so
// it would find neither an option nor a finding's name. It reads the query without those, and the
// field keeps what the user has typed.
const query = document.querySelector('input[name="query"]');
const own = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value");
if (query && own?.get && own.set) {
  const { get, set } = own;
  Object.defineProperty(query, "value", {
    get: () => String(get.call(query)).replace(/[:?^~]/g, " ").replace(/(^|\s)[-+]+/g, "$1"),
    set: (/** @type {string} */ text) => set.call(query, text),
  });
}
