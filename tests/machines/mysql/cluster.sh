# shellcheck shell=bash
# A replication group on the XCom stack, with a password for root. m3 is an instance of the template unit, and doesn't rejoin by itself.

export PORT=3306

unit() { if [[ $1 == m3 ]]; then echo mysql@shop; else echo mysql; fi; }
socket() { if [[ $1 == m3 ]]; then echo /var/run/mysqld/shop.sock; else echo /var/run/mysqld/mysqld.sock; fi; }

configure() {
  put "$1" /etc/mysql/mysql.conf.d/replication.cnf << END
[$(unit "$1" | sed s/mysql/mysqld/)]
socket = $(socket "$1")
server_id = ${1#m}
gtid_mode = ON
enforce_gtid_consistency = ON
plugin_load_add = group_replication.so
group_replication_group_name = aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee
group_replication_local_address = $1:33061
group_replication_group_seeds = m1:33061,m2:33061,m3:33061
group_replication_start_on_boot = OFF
group_replication_bootstrap_group = OFF
# For a small, busy machine.
group_replication_member_expel_timeout = 20
skip_name_resolve
replica_parallel_workers = 1
innodb_buffer_pool_size = 32M
innodb_redo_log_capacity = 16M
innodb_log_buffer_size = 4M
innodb_log_writer_threads = OFF
innodb_use_native_aio = OFF
innodb_flush_log_at_trx_commit = 2
sync_binlog = 0
performance_schema_digests_size = 0
performance_schema_error_size = 0
performance_schema_events_statements_history_long_size = 0
END
  on "$1" systemctl -q enable --now "$(unit "$1")"
  on "$1" mysql --socket="$(socket "$1")" -e "SET sql_log_bin = 0;
    ALTER USER root@localhost IDENTIFIED BY 'root-secret';
    CREATE USER recovery IDENTIFIED BY 'recovery-secret', app IDENTIFIED BY 'app-secret';
    GRANT REPLICATION SLAVE, CONNECTION_ADMIN ON *.* TO recovery;
    GRANT ALL ON app.* TO app;
    CREATE DATABASE app;
    CREATE TABLE app.ledger (n INT PRIMARY KEY);
    CHANGE REPLICATION SOURCE TO SOURCE_USER = 'recovery', SOURCE_PASSWORD = 'recovery-secret' FOR CHANNEL 'group_replication_recovery';
    SET PERSIST group_replication_recovery_get_public_key = ON"
  join_group "$1"
}

# Two members that join at once can block the group.
join_group() {
  case $1 in
    m1)
      sql m1 'SET GLOBAL group_replication_bootstrap_group = ON; START GROUP_REPLICATION; SET GLOBAL group_replication_bootstrap_group = OFF'
      sql m1 'SET PERSIST group_replication_start_on_boot = ON' ;;
    m2)
      await 180 sees_online m1 1
      sql m2 'START GROUP_REPLICATION; SET PERSIST group_replication_start_on_boot = ON' ;;
    m3)
      await 180 sees_online m1 2
      sql m3 'START GROUP_REPLICATION; SET PERSIST_ONLY super_read_only = ON' ;;
  esac
}

inventory() {
  printf '%s\n' '[mysql]' "$(hosts)"
  echo 'password: root-secret' > values.yml
  ln -sf "$(release 8.4.2)/bin/mysql" mysql-client # For the writer.
}

# sql NODE STATEMENTS
sql() { on "$1" env MYSQL_PWD=root-secret mysql --socket="$(socket "$1")" -NB -e "$2"; }

# sees_online NODE COUNT
sees_online() { [[ $(sql "$1" "SELECT COUNT(*) FROM performance_schema.replication_group_members WHERE member_state = 'ONLINE'") == "$2" ]]; }

leads() { [[ $(sql "$1" 'SELECT @@super_read_only') == 0 ]]; }

is_healthy() { sees_online m1 3 && [[ -n $(leader) ]]; }
