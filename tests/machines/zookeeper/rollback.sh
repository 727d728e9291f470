# shellcheck shell=bash
# With host names alone, `upg rollback` undoes an upgrade whose new package doesn't start.

printf '%s\n' '[zookeeper]' "$(hosts)" > inventory.ini
rolls_back libzookeeper-java /usr/share/java/zookeeper.jar
