# The arguments are the engines to ask for the container $name.
found='' asked=''
for engine; do
  command -v "$engine" > /dev/null || continue
  asked=yes
  if found=$("$engine" container inspect --format "$format" -- "$name" 2>&1) && [ -n "$found" ]; then break; fi
  case $found in
    *[Nn]"o such container"*|*[Nn]"o such object"*) ;;
    *) printf '%s\n' "$found" 'no output' | sed -n "/./{s/^/Problem=$engine: /p;q;}" ;;
  esac
  found=''
done
if [ -z "$asked" ]; then echo 'Problem=neither podman nor docker is on the PATH'; fi
if [ -z "$found" ]; then echo Engine=; exit; fi
echo "Engine=$engine"
# The configuration may hold passwords.
printf '%s\n' "$found" | sed -En 's/<no value>//g; s/^Task=.+/Manager=orchestrator/; s/^Signal=.*"StopSignal":"?([A-Z0-9]*).*/Stop=\1/
  /^(Id|State|Restarts|Exit|Finished|Image|ImageId|Temporary|Stop|Mount|Manager)=./p'
printf '%s\n' "$found" | sed -En 's/^Signal=.*"StopTimeout":(-?[0-9]+).*/StopTimeout=\1/p'
main=$(printf '%s\n' "$found" | sed -n 's/^Main=\([1-9][0-9]*\)$/\1/p' | sed -n 1p)
if [ -z "$main" ]; then exit; fi
echo "Main=$main"
awk '/^(Name|SigCgt):/ { print $1 "=" $2 }' "/proc/$main/status" 2>/dev/null
# Admin commands aren't among its descendants.
ps -eo pid=,ppid=,comm= | awk -v main="$main" '
  { parent[$1] = $2; $1 = $1; line[$1] = $0 }
  END { for (pid in line) for (up = pid; up > 1; up = parent[up]) if (up == main) { print "Process=" line[pid]; break } }'
