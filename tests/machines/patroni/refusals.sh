# shellcheck shell=bash
# The plan finds what would stop the run.

update=(--set packages=postgresql-15 --set version=newest)
refuses 'certificate' "${update[@]}" --set ca=other-ca.pem
refuses 'Check .user. and .password.' "${update[@]}" --set ca=ca.pem --set api_password=wrong-secret

on m3 apt-mark hold postgresql-15
on m2 systemctl -q disable patroni
refuses 'm3: postgresql-15 is held at' "${update[@]}" --set ca=ca.pem --set update_os=true
says "m2: Patroni wouldn't start after a reboot"
