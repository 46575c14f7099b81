import { actions } from '../../core/actions.ts'
import { SpeedButton } from '../../frame/dock/SpeedButton.tsx'
import { useStore } from '../../core/store.ts'
import { isHurrying, offersAuto } from '../../core/time/auto.ts'
import { narratorOf } from '../../core/time/playback-now.ts'

/** Sets the speed of the view on screen. */
export function SpeedControl() {
  const auto = { isOn: useStore((s) => s.isAuto), isHurrying: useStore(isHurrying), turnOn: actions.setAuto }
  const isOffered = useStore((s) => offersAuto(s) || narratorOf(s) === 'cues')
  return <SpeedButton speed={useStore((s) => s.speed)} onSpeed={actions.setSpeed} auto={isOffered ? auto : undefined} />
}
