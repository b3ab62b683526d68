<!-- The suite runs with the jar of a node, whose libraries would otherwise print each of their steps. -->
<configuration>
  <root level="OFF"/>
</configuration>
