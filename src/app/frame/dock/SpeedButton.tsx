import { useRef } from 'react'
import { useOutsidePress } from '../../../ui/controls/Menu.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { FASTEST, formatSpeed, fromSlider, SLOWEST, toSlider } from '../../core/time/speed.ts'
import { Button, QuietButton } from '../../../ui/controls/buttons.tsx'
import { closeOnEscape, usePopoverButton } from '../controls/closing.tsx'

interface SpeedButtonProps {
  /** Simulated seconds per second. */
  speed: number
  onSpeed(speed: number): void
  /** Given where the speed *Auto* can be chosen. */
  auto?: { isOn: boolean; isHurrying: boolean; turnOn(): void } | undefined
}

/** Shows the speed, and opens a slider from 0.01 to 100 simulated seconds per second, or maximum. */
export function SpeedButton({ speed, onSpeed, auto }: SpeedButtonProps) {
  const { isOpen, close, button } = usePopoverButton()
  const place = useRef<HTMLDivElement>(null)
  const before = useRef(1)
  useOutsidePress(place, () => close(false))
  const max = !Number.isFinite(speed)
  const name = auto?.isOn ? 'Auto' : formatSpeed(speed)
  const toggleMax = () => {
    if (!max) before.current = speed
    onSpeed(max ? before.current : Number.POSITIVE_INFINITY)
  }
  return (
    <div ref={place} className="speed" onKeyDown={(event) => isOpen && closeOnEscape(event, close)}>
      <QuietButton
        aria-label={`Speed: ${name}`}
        title={`Speed ([ and ])${auto?.isOn ? `: ${formatSpeed(speed)} while nothing happens` : ''}`}
        {...button}
        aria-haspopup={undefined}
      >
        {name}
        {auto?.isHurrying && <Icon name="fastForward" size={12} />}
      </QuietButton>
      {isOpen && (
        <div className="speed-panel card">
          {auto && <AutoSwitch isOn={auto.isOn} onPress={() => (auto.isOn ? onSpeed(speed) : auto.turnOn())} />}
          <p>Simulated seconds per second</p>
          <input
            type="range"
            className="slider"
            aria-label="Speed"
            min={toSlider(SLOWEST)}
            max={toSlider(FASTEST)}
            step={0.05}
            value={toSlider(speed)}
            aria-valuetext={max ? 'as fast as it goes' : `${formatSpeed(speed)} simulated seconds per second`}
            onChange={(event) => onSpeed(fromSlider(Number(event.currentTarget.value)))}
          />
          <Button aria-pressed={max} title="As fast as it goes" onClick={toggleMax}>
            max
          </Button>
        </div>
      )}
    </div>
  )
}

function AutoSwitch({ isOn, onPress }: { isOn: boolean; onPress(): void }) {
  return (
    <>
      <span className="speed-about">Slow motion for your actions, and fast-forward through waits</span>
      <Button aria-pressed={isOn} onClick={onPress}>
        Auto
      </Button>
    </>
  )
}
