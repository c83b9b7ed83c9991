// The Copy buttons of all pages.

// Where the browser refuses the clipboard, `refused` offers the text in another way, and says how.
function copyButton(button, text, refused) {
  const label = button.textContent;
  button.classList.remove("waiting");
  button.addEventListener("click", async () => {
    let said = "Copied";
    try {
      await navigator.clipboard.writeText(text());
    } catch (error) {
      said = refused();
    }
    button.textContent = said;
    setTimeout(() => { button.textContent = label; }, 1600);
  });
}

for (const button of document.querySelectorAll(".repeat .copy")) {
  const command = button.parentElement.querySelector("code");
  copyButton(button, () => command.textContent, () => {
    getSelection().selectAllChildren(command);
    return "Selected";
  });
}
