import { seconds } from '../../../../kit/index.ts'
import { check } from '../../../../labs/ping/checks/situation.testing.ts'
import { lab } from '../../../../labs/ping/lab.ts'
import type { PingView } from '../../../../labs/ping/view-model/view-types.ts'
import type { Player } from '../player.testing.ts'
import { testClaims } from './claims.testing.ts'

function answersAfter(copy: Player, time: number, server: string | undefined) {
  copy.wait(time)
  return copy.look<PingView>().view.servers.find(({ id }) => id === server)?.answered ?? Number.NaN
}

testClaims<PingView>(lab, check, [
  {
    says: /^(\w+) gets no answer/,
    // A pong that is in flight may still arrive.
    holds: (copy, _, [, id]) => answersAfter(copy, seconds(0.1), id) === answersAfter(copy, seconds(3), id),
  },
])
