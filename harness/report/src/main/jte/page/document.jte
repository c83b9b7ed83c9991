<%-- Its lines are kept, since the server and Breadcrumbs recognize a page by its head. --%>
@param Page page
<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="$unsafe{page.policy()}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>${page.title}</title>
<style>
$unsafe{page.css()}</style>
</head>
<body>
$unsafe{page.body}@for(Page.Data data : page.data)
<script type="${data.type()}" id="${data.id()}">$unsafe{data.text()}</script>@endfor
@if(!page.script.isEmpty())<script>$unsafe{page.script}</script>
@endif</body>
</html>
