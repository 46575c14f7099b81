# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: maelstrom
title: A stale read from seq-kv
about: Two nodes keep a counter in seq-kv. Their lines are written out here; a recording holds those of real programs.
question: Can a key-value service answer from the past?
topic: basics
seed: 1
fixedSeed: true
servers: 2
speed: 0.2

script:
  - at: 0ms
    title: n1 stores a counter in seq-kv, one of Maelstrom’s services.
    say: It writes 0, then adds 3 for a client.
    do: { line: '{"type":"write","key":"sum","value":0,"msg_id":1}', src: n1, dest: seq-kv }
  - at: 210ms
    do: { line: '{"type":"add","delta":3}', src: c1, dest: n1 }
  - at: 211ms
    do: { line: '{"type":"cas","key":"sum","from":0,"to":3,"msg_id":2}', src: n1, dest: seq-kv }
  - at: 420ms
    do: { line: '{"type":"add_ok","in_reply_to":1}', src: n1, dest: c1 }
  - at: 430ms
    title: The counter is 3. Now n2 reads it.
    say: seq-kv is sequentially consistent, so it may answer from an earlier state.
    do: { line: '{"type":"read","key":"sum","msg_id":1}', src: n2, dest: seq-kv }
  - at: 640ms
    pause: true
    title: n2 is told that the key does not exist. That was so two writes ago.
    say: "Try your own program: netsplit maelstrom -w g-counter --bin ./counter --open"

expect:
  - seq-kv has given a stale answer
  - always no violation

until: 2s
