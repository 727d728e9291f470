"""writer.py DATABASE NET: writes ten numbers a second, and keeps a ledger of the acknowledged ones. After SIGTERM, it writes one more
and reads all back. Exits with 1 if one is lost.

DATABASE/client.py has `Client(host)`, with `write(number)` and `read()`. They raise OSError if the server fails."""
import http.client, itertools, os, runpy, signal, ssl, struct, sys, time

RUN = 'ledger'
TIMEOUT = 2


def tls():
    context = ssl.create_default_context(cafile='ca.pem')
    context.load_cert_chain('client.pem', 'client.key')
    return context


def main(database, net):
    kind = runpy.run_path(os.path.join(sys.path[0], database, 'client.py'))['Client']
    hosts, stop, ledger, client = itertools.cycle('%s.%d' % (net, last) for last in (11, 12, 13)), [], {}, None
    signal.signal(signal.SIGTERM, lambda *_: stop.append(time.monotonic()))
    for number in itertools.count():
        try:
            client = client or kind(next(hosts))
            client.write(number)
            if not ledger:
                print('writing', flush=True)
            ledger[number] = time.monotonic()
            if stop:
                lost = ledger.keys() - set(map(int, client.read()))
                break
        except (OSError, http.client.HTTPException, struct.error) as error:
            client = None
            if stop and time.monotonic() > stop[0] + 60:
                print('the cluster no longer takes writes: %s' % error)
                return 1
        time.sleep(0.1)
    times = list(ledger.values())
    gap = max(later - earlier for earlier, later in zip(times, times[1:]))
    print('%d acknowledged, %d lost, longest gap %.1f s' % (len(ledger), len(lost), gap))
    return 1 if lost else 0


if __name__ == '__main__':
    sys.exit(main(*sys.argv[1:]))
