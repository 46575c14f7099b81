format: 1
lab: generals
title: Which monitor is right?
about: One datacentre crashes and comes back. A cut cable then looks exactly the same to the other one’s monitor.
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
    next: Let East crash
    why: "A monitor cannot look inside a server. Each server sends it a short message every 50 ms, called a heartbeat. If none comes for 150 ms, the timeout, the monitor marks the server as down.\nHeartbeats from the other building must cross the cable."
  - at: 141ms
    title: East loses power, and its heartbeats stop.
    say: Nobody tells m1. It only notices the silence.
    do: [{ crash: m2 }, { crash: s3 }, { crash: s4 }]
  - when: m1 takes s3 to be down and m1 takes s4 to be down
    delay: 1ms
    title: East crashed. Its two bars filled up, and m1 rightly says “down”.
    say: Nobody told m1. It only measured 150 ms of silence, its timeout.
    pause: true
    next: Restart East
    why: "A crashed server cannot announce its crash, and a monitor cannot wait for ever. So it gives up after a fixed time, the timeout.\nA program that works this way is called a failure detector."
  - when: s3 is down
    delay: 1ms
    title: East starts again, and sends heartbeats.
    do: [{ restart: m2 }, { restart: s3 }, { restart: s4 }]
  - when: m1 takes s3 to be up and m1 takes s4 to be up
    delay: 20ms
    title: The heartbeats are back, and all is well again.
    say: "So silence means a crash? Try this: leave every server running, but cut the cable."
    pause: true
    button: Cut the cable
    why: "One heartbeat is enough to empty a bar, so m1 corrects itself as soon as East is back.\nBut heartbeats from the other building need two things: a server that runs, and a cable that works."
answers:
  - after: { cut: m1 s1 s2 | m2 s3 s4 }
    when: m1 takes s3 to be down and m1 takes s4 to be down and m2 takes s1 to be down and m2 takes s2 to be down
    delay: 1ms
    title: Nothing has crashed, yet m1 says “down” exactly as before.
    say: Like the two generals, a monitor knows only what reaches it. It can suspect a crash, but never know.
    why: "In both cases the same thing reaches m1: nothing. Waiting longer does not help, because a cut can last as long as a crash.\nSuch a cut is called a network partition. Real systems must stay safe even if a server that they believe to be down is still running."
expect:
  - m1 takes s3 to be up and m2 takes s1 to be up
  - always no violation
until: 1s
