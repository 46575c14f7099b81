# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: generals
title: Be the traitor
about: |
  Make two loyal lieutenants disagree. Choose **one traitor** among the four generals, and click its orders to change them before you press play.
topic: generals
difficulty: medium
seed: 1
servers: 4
setup:
  network: { latency: 20ms, loss: 0 }
  config: { problem: oral }
challenge:
  goal:
    text: One traitor makes loyal lieutenants disagree
    expect: violation of "Loyal Lieutenants Agree"
  tools: { act: any, message: any }
  hints:
    - A commander who lies has told all that it will ever say. What do the three lieutenants tell each other then?
    - A lieutenant who lies speaks once to each of two others. How many votes do they have without it?
  impossible:
    why: |
      **If the commander lies**, the three lieutenants are loyal. They tell each other what they heard, so all three count the same
      three votes, and come to the same majority.

      **If a lieutenant lies**, the commander is loyal and told everybody the same. Each of the other two has that order twice, from
      the commander and from its loyal colleague. One lie is outvoted.

      The lab's tests try everything that one traitor among four can say, or leave unsaid. With a second traitor it is possible:
      see *Two traitors among four*.
    searched: |
      A hunt tried `netsplit hunt generals --seeds 1..2000`. In some of these runs one of the generals said what it liked to whom it
      liked, and no two loyal lieutenants disagreed.
until: 1s
