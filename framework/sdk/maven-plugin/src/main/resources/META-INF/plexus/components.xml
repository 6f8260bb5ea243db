<?xml version="1.0" encoding="UTF-8"?>
<component-set>
  <components>
    <component>
      <role>org.apache.maven.AbstractMavenLifecycleParticipant</role>
      <role-hint>davit</role-hint>
      <implementation>io.davit.maven.BuildDefaults</implementation>
    </component>
  </components>
</component-set>
