import { listing } from '../../../../kit/index.ts'

/* The pseudocode that traces no rules: state, links, and the handlers that begin a broadcast or a snapshot. */

export const REPEAT = 'Links: every so often, at a fixed interval'
export const ON_PACKET = 'Links: on Packet(k, x) from s'
export const SEND_MARKERS = 'sendMarkers()'
export const IN_ORDER = 'FIFO links: on Packet(k, x) from s'

export const reliableBlocks = listing`
  # On disk
  count ← 0;  seen ← {}
  for each other server s:
    sent[s] ← 0;  unacked[s] ← {};  got[s] ← {}

  # Notation
  A handler saves all its changes in one write,
      with those of the application. What it
      transmits leaves only after that write.
  transmit: use the network, which may lose it
  m.id: the pair (m.sender, m.number)

  # Links: to send x to s
  sent[s] ← sent[s] + 1
  add Packet(sent[s], x) to unacked[s]
  transmit that packet to s

  # ${REPEAT}
  for each s to which I have a link:
    transmit each packet in unacked[s] to s

  # ${ON_PACKET}
  if k ∉ got[s]:
    add k to got[s];  run the handler for x
  transmit Ack(k) to s

  # Links: on Ack(k) from s
  remove packet k from unacked[s]

  # To broadcast a text
  count ← count + 1
  m ← (sender: me, number: count, text)
  add m.id to seen;  send Post(m) to all others
  deliver(m)

  # deliver(m)
  hand m.text to the application
`

const AS_RELIABLE = 'The links, the disk writes and m.id are those\n    of reliable broadcast.'

export const causalBlocks = listing`
  # On disk
  count ← 0;  seen ← {};  waiting ← {}
  for each server s: delivered[s] ← 0

  # Notation
  ${AS_RELIABLE}
  FIFO order needs no vector, and no test of it.

  # To broadcast a text
  count ← count + 1
  m ← (sender: me, number: count, text,
      vector: a copy of delivered)
  add m.id to seen;  send Post(m) to all others
  deliver(m)

  # deliver(m)
  delivered[m.sender] ← m.number
  hand m.text to the application
  if some w in waiting would no longer be held
      back by the tests in “On Post”:
    remove w from waiting;  deliver(w)
`

export const totalBlocks = listing`
  # On disk
  count ← 0;  seen ← {};  waiting ← {}
  last ← 0, the place of my last delivery

  # Notation
  ${AS_RELIABLE}

  # To broadcast a text
  count ← count + 1
  m ← (sender: me, number: count, text)
  if me = n1: run the handler for Submit(m)
  else: send Submit(m) to n1

  # On Submit(m), at the sequencer n1
  m.place ← last + 1
  add m.id to seen;  send Post(m) to all others
  deliver(m)

  # deliver(m)
  last ← m.place
  hand m.text to the application
  if some w in waiting has w.place = last + 1:
    remove w from waiting;  deliver(w)
`

export const snapshotBlocks = listing`
  # On disk
  state: the application’s, such as a balance
  recorded ← false;  myState ← none;  open ← {}
  for each s with a link to me:
    inFlight[s] ← an empty list
    next[s] ← 1;  early[s] ← {}
  for each s to which I have a link:
    sent[s] ← 0;  unacked[s] ← {}

  # Notation
  The disk writes and the sending side of each
      link are those of reliable broadcast.
  Acks can travel back along a one-way link.
  There are at least two servers.
  A snapshot starts only between handlers.
  A payment is any message of the application.
  This is one snapshot. To take several, give
      each an id that its markers carry, and its
      own recorded, myState, open and inFlight.

  # ${IN_ORDER}
  if k ≥ next[s]: add the packet to early[s]
  while early[s] has some Packet(next[s], y):
    remove it;  next[s] ← next[s] + 1
    run the handler for y
  transmit Ack(k) to s

  # To start the snapshot, at one or more servers
  if not recorded: record()

  # record()
  recorded ← true;  myState ← a copy of state
  open ← all servers with a link to me
  sendMarkers()

  # ${SEND_MARKERS}
  send Marker on each of my outgoing links

  # close(s)
  remove s from open
  if open = {}: my part is complete, and
      consists of myState and all of inFlight
`
