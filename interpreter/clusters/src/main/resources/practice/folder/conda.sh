# Installs the packages from conda-forge in $TARGET. Copies, because damage to a hard link would survive a new download.
exec micromamba create --yes --quiet --always-copy --prefix "$TARGET" --override-channels --channel conda-forge "$@"
