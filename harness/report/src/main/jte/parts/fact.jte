<%-- A name and its value in a description list. --%>
@param String name
@param String value
<div><dt>${name}</dt><dd>${value}</dd></div>
