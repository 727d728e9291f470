# Copies the artifacts GROUP:ARTIFACT:VERSION[:CLASSIFIER][@TYPE] and their runtime dependencies to $TARGET.
set -e
{
  echo '<project><modelVersion>4.0.0</modelVersion><groupId>dev.upg</groupId><artifactId>download</artifactId>'
  echo '<version>1</version><packaging>pom</packaging><dependencies>'
  printf '%s\n' "$@" | sed '/@/!s/$/@jar/; s/\(.*\)@\(.*\)/\2:\1/' | while IFS=: read -r type group artifact version classifier; do
    echo "<dependency><groupId>$group</groupId><artifactId>$artifact</artifactId><version>$version</version>"
    echo "<type>$type</type>${classifier:+<classifier>$classifier</classifier>}</dependency>"
  done
  echo '</dependencies></project>'
} > pom.xml
exec mvn -B -q -U --strict-checksums org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies \
  -DincludeScope=runtime -DoutputDirectory="$TARGET"
