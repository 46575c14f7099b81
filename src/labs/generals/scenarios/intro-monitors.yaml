format: 1
lab: generals
title: Which monitor is right?
about: The link between two datacentres breaks. Every server still runs, but each monitor reports the other side as down.
question: A server goes silent. Did it crash, or is the cable cut?
topic: monitors
seed: 1
servers: 6
speed: 0.05
setup: { network: { latency: 45ms }, config: { problem: monitors } }
script:
  - at: 0ms
    title: Every server keeps telling both monitors that it is up.
    say: A monitor that hears nothing for 150 ms believes that the server is down.
  - at: 140ms
    title: Every server keeps telling both monitors that it is up.
    say: Each heartbeat empties that server’s bar. If a bar ever fills, the monitor says “down”.
    pause: true
    next: Cut the cable
    why: "A monitor cannot look inside a server. Each server sends it a short message every 50 ms, called a heartbeat. If none comes for 150 ms, the timeout, the monitor marks the server as down.\nHeartbeats from the other building must cross the cable."
  - at: 141ms
    title: The cable snaps, and heartbeats no longer get across.
    say: Nobody tells the monitors. They only notice the silence.
    do: { cut: m1 s1 s2 | m2 s3 s4 }
  - at: 228ms
    title: No heartbeat gets across, so the far servers’ bars keep filling.
    say: Nobody tells the monitors about the cable. All they can measure is silence.
    pause: true
    next: Wait for the timeout
    why: "A monitor cannot wait for ever, because a crashed server would never answer. So it gives up after a fixed time, the timeout.\nHeartbeats within a building do not use the cable, so those bars still empty."
  - when: m1 takes s3 to be down and m1 takes s4 to be down and m2 takes s1 to be down and m2 takes s2 to be down
    title: All four servers still run, but each monitor says the far two are down.
    say: "Try this: mend the cable and crash East instead. Does m1’s screen change?"
    pause: true
    button: Crash East instead
    why: "Heartbeats still arrive within each building, but none crosses the cable. So each monitor times out on the two far servers. Nobody lies and nothing has crashed, yet the monitors contradict each other.\nA cut like this is called a network partition."
answers:
  - after: { crash: m2 }
    also: [{ crash: s3 }, { crash: s4 }, { heal: all }]
    when: s3 is down and s4 is down
    delay: 100ms
    title: "Now East has really crashed, but m1’s screen is the same."
    say: A cut cable and a crash both sound like silence. A monitor can only suspect, never know.
    why: "In both cases, the same thing reaches the West: nothing. Waiting longer does not help, because a cut can last as long as a crash.\nSo a failure detector can be wrong. Real systems must stay safe even if a server that they believe to be down is still running."
expect:
  - the monitors differ about s1 and the monitors differ about s4
  - always no violation
until: 1s
