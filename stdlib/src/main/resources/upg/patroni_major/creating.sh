read_origin() {
  connect "$OLD_DATA"
  sql "$OLD_BIN" "SELECT unnest(ARRAY[current_user::text, pg_encoding_to_char(encoding)::text, datcollate::text, datctype::text])
    FROM pg_database WHERE datname = 'template0'"
}
create() {
  { read -r OWNER; read -r encoding; read -r collate; read -r ctype; } < "$WORK/initdb"
  checksums=--data-checksums
  if [ "$(control "$OLD_BIN" "$OLD_DATA" 'Data page checksum version')" = 0 ]; then
    checksums=$("$1/initdb" --help | sed -n 's/.*\(--no-data-checksums\).*/\1/p')
  fi
  segment=$(($(control "$OLD_BIN" "$OLD_DATA" 'Bytes per WAL segment') / 1048576))
  group=$(stat -L -c %a "$OLD_DATA" | sed -n 's/.*750$/--allow-group-access/p')
  # shellcheck disable=SC2086 # each option may be empty
  "$1/initdb" -D "$2" --no-sync -A reject -U "$OWNER" -E "$encoding" --lc-collate "$collate" --lc-ctype "$ctype" \
    --wal-segsize "$segment" $checksums $group $3 > /dev/null
}
create_new() {
  discard_new
  remove_new
  remove "$WORK/empty"
  create "$NEW_BIN" "$WORK/empty" "$NEW_WAL_OPTION"
  "$NEW_BIN/initdb" --sync-only -D "$WORK/empty" > /dev/null
  mv -T "$WORK/empty" "$NEW_DATA"
}
