# shellcheck shell=bash source=/dev/null
# Galera and RabbitMQ on the same hosts, as on OpenStack's controllers.

# keep_as PREFIX FUNCTION...: copies functions, so that the next database can define its own.
keep_as() {
  local name
  for name in "${@:2}"; do eval "$1_$(declare -f "$name")"; done
}

. "$HERE/rabbitmq/cluster.sh"
. "$HERE/rabbitmq/packages.sh"
keep_as rabbitmq install_packages offer_updates configure is_healthy
. "$HERE/galera/cluster.sh"
keep_as galera install_packages offer_updates configure is_healthy
. "$HERE/patching.sh"

export UNITS=(rabbitmq-server mariadb) PORTS=(5672 3306) NAMES=(RabbitMQ Galera)
export KEPT=rabbitmq-server REVISED=libssl3

install_packages() {
  galera_install_packages
  rabbitmq_install_packages
}

offer_updates() {
  galera_offer_updates
  rabbitmq_offer_updates
}

configure() {
  galera_configure "$1"
  rabbitmq_configure "$1"
}

is_healthy() { galera_is_healthy && rabbitmq_is_healthy; }

inventory() {
  printf '%s\n' '[galera]' "$(hosts)" '[rabbitmq]' "$(hosts)"
  printf '%s\n' 'rabbitmq.user: upg' 'rabbitmq.password: upg-secret' > values.yml
  ln -sf "$DIR/$DATABASE/image/usr/bin/mariadb" mysql-client # For the writer.
}

# break_start NODE, repair_start NODE: of the server that starts last.
break_start() { on "$1" sed -i '1i no_such_setting = 1' /etc/rabbitmq/rabbitmq.conf; }
repair_start() { on "$1" sed -i 1d /etc/rabbitmq/rabbitmq.conf; }
