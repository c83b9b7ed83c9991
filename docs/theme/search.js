// @ts-check
// The search takes a leading dash for "without", so it would find no option such as --time-budget.
document.addEventListener("input", (/** @type {Event} */ event) => {
  const field = event.target;
  if (field instanceof HTMLInputElement && field.name === "query" && /(^|\s)-+\w/.test(field.value)) {
    field.value = field.value.replace(/(^|\s)-+(?=\w)/g, "$1");
  }
});
