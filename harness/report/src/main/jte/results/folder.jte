@param FolderPage folder
<!DOCTYPE html>
<html lang="en">
  <meta charset="utf-8">
  <meta name="color-scheme" content="light dark">
  <title>${folder.path()}</title>
  <h1>${folder.path()}</h1>
  <ul>
    <li><a href="../">..</a></li>
    @for(var link : folder.links().entrySet())
      <li><a href="${link.getValue()}">${link.getKey()}</a></li>
    @endfor
  </ul>
</html>
