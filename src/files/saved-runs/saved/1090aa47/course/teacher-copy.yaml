netsplit: course
format: 2
title: Systems 102
about: ""
weeks:
  - title: Leaders
    note: ""
    items:
      - chapter: raft
      - practice: raft-election
      - role: follower
      - exercise: echo
      - assignment:
          netsplit: assignment
          format: 3
          title: Quorums
          note: ""
          hints: true
          tasks:
            - practice: quorum-sizes
              count: 2
          secret: e428f18cc93089a4b40c3fd60da5b297
