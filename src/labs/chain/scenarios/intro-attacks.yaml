# yaml-language-server: $schema=../../../../public/scenario.schema.json
format: 1
lab: chain
title: A double spend
about: n6 pays the merchant, and secretly mines a branch in which it pays itself.
question: How many confirmations make a payment safe?
topic: attacks
seed: 6
fixedSeed: true
speed: 10
setup: { config: { topic: attacks, power: 30, window: 2016 } }
script:
  - { at: 0s, title: The attacker n6 has 30 % of the hash power. }
  - { at: 1s, title: "The attacker pays the merchant, and mines a rival branch in secret.", say: "In that branch, the same coin goes back to n6.", do: { strategy: n6 doubleSpend } }
  - { when: the merchant shipped, title: The merchant sees 3 confirmations and ships., say: The attacker publishes as soon as its branch is heavier. }
  - when: the merchant lost a payment
    delay: 300ms
    title: The attacker’s heavier branch undoes a payment with 3 confirmations.
    say: "Try this: press Wait for 6. Are six confirmations enough?"
    pause: true
answers:
  - after: { configure: { confirmations: 6 } }
    when: n6 is up
    title: "Not against 30 %: six confirmations still leave the attacker a chance of 9 %."
    say: Against 10 % of the power they leave 0.01 %. Against half, no number is enough. Press Double spend to try its luck.
expect: [the merchant lost a payment and payment n6p1 lost 3 confirmations and not n1 has 5 blocks within 60s]
until: 70s
