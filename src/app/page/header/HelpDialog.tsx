import { useState } from 'react'
import { Switch } from '../../../ui/controls/Switch.tsx'
import { remember } from '../../core/preferences.ts'
import { MODIFIER } from '../../../ui/controls/modifier-key.ts'
import type { Sign } from '../../../ui/lab-view.ts'
import { useLate } from '../../../ui/later.ts'
import { Modal } from '../../frame/controls/Modal.tsx'
import { allTerms } from '../../frame/catalogue/terms.ts'
import { openManual } from '../../core/pages/open-manual.ts'
import { useStore } from '../../core/store.ts'
import { letterKeys } from '../../frame/controls/taken-keys.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import './help-dialog.css'

const KEYS: readonly { title: string; keys: readonly (readonly [keys: string, does: string])[] }[] = [
  {
    title: 'Time',
    keys: [
      ['Space', 'play or pause'],
      ['← →', 'to the last or next change; with Timeline open, by one event'],
      ['Shift ← →', '100 ms back or forward'],
      ['Home End', 'to the start, to the furthest moment seen'],
      ['J', 'jump to an election, a fault, a condition …'],
      [', .', 'repeat the last jump, back or forward'],
      ['[ ]', 'slower, faster'],
      ['B', 'branches: other futures of this run'],
      ['V', 'What if…: one change, another time, other luck, many runs'],
      ['Page ↑ ↓', 'in a lesson: back, go on'],
    ],
  },
  {
    title: 'Diagram, when it has the focus',
    keys: [
      ['← →', 'a little back or forward; Shift for more'],
      ['↑ ↓', 'from mark to mark'],
      ['Page ↑ ↓', 'previous or next reported event'],
      ['+ − 0', 'zoom in, zoom out, show the whole run'],
      ['Shift Page ↑ ↓', 'scroll by half a window'],
      ['F', 'scroll to the current moment'],
    ],
  },
  {
    title: 'Server',
    keys: [
      ['Tab', 'to the servers, arrows move between them'],
      ['Enter', 'open its menu, as a click does: cut off, pause, see its rules'],
      ['C R P', 'crash, restart, pause or resume the one with the focus'],
      ['C', 'elsewhere: choose a server to crash, or click its power button'],
      ['Y', 'ask why: about the selected server, or the last event'],
    ],
  },
  {
    title: 'Network and clients',
    keys: [
      ['X', 'cut the network: draw a line, or choose a ready-made cut'],
      ['H', 'heal every cut; Heal on the stage heals one'],
      ['M', 'hold, deliver, drop or reorder messages'],
      ['W', 'type a value, then Enter writes it'],
      ['R', 'read'],
      [`${MODIFIER} Z`, 'undo'],
      [`${MODIFIER} Shift Z`, 'redo'],
    ],
  },
  {
    title: 'Page',
    keys: [
      ['/', `ask: search everything with a question; also ${MODIFIER} K`],
      ['F', 'present: full screen; then Page ↓, Page ↑, B dark, N notes, Q QR code'],
      ['G', 'lessons, labs and exercises'],
      ['S', 'share: a link to this moment, files'],
      ['O', 'open Settings'],
      ['I', 'open or close Inspect'],
      ['D', 'open or close Timeline, with the space-time diagram'],
      ['T', 'light or dark'],
      ['L', 'large, for a projector'],
      ['?', 'this help'],
      ['Esc', 'close, or clear the selection'],
    ],
  },
]

/** Shows the stage's legend, the lab's glossary and the keyboard shortcuts. */
export function HelpDialog() {
  const lab = useStore((s) => s.lab)
  return (
    <Modal title="Help" className="help-dialog">
      <p>
        <Button onClick={() => openManual()}>Open the manual</Button>
      </p>
      {lab !== null && (
        <>
          <Legend load={lab.view.legend} />
          <Terms lab={lab.engine.id} />
        </>
      )}
      <h3>Keys</h3>
      <LetterKeys />
      <div className="help-groups">
        {KEYS.map(({ title, keys }) => (
          <section key={title}>
            <h4 className="small-heading">{title}</h4>
            <dl>
              {keys.map(([names, does]) => (
                <div key={names}>
                  <dt>
                    {names.split(' ').map((name) => (
                      <kbd key={name}>{name}</kbd>
                    ))}
                  </dt>
                  <dd>{does}</dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </div>
    </Modal>
  )
}

function LetterKeys() {
  const [on, setOn] = useState(letterKeys.areOn)
  const onSwitch = (areOn: boolean) => {
    Object.assign(letterKeys, { areOn })
    remember('keys', areOn ? 'on' : 'off')
    setOn(areOn)
  }
  return (
    <p className="row">
      <Switch id="letter-keys" {...{ on, onSwitch }} />
      <label htmlFor="letter-keys">One-letter keys</label>
      <span className="dim">Without them, Help is under More.</span>
    </p>
  )
}

const none = async (): Promise<readonly Sign[]> => []

function Legend({ load = none }: { load?: (() => Promise<readonly Sign[]>) | undefined }) {
  const signs = useLate(load, true) ?? []
  if (signs.length === 0) return null
  return (
    <>
      <h3>On the stage</h3>
      <ul className="help-legend plain-list">
        {signs.map(({ sign, says }) => (
          <li key={says}>
            <svg className="help-sign" viewBox="-36 -38 72 72" aria-hidden="true">
              {sign}
            </svg>
            {says}
          </li>
        ))}
      </ul>
    </>
  )
}

function Terms({ lab }: { lab: string }) {
  const terms = (useLate(allTerms, true) ?? [])
    .filter((term) => term.lab === lab)
    .toSorted((a, b) => a.term.localeCompare(b.term, 'en'))
  if (terms.length === 0) return null
  return (
    <details className="help-terms">
      <summary>{terms.length} terms explained</summary>
      <dl>
        {terms.map(({ term, says }) => (
          <div key={term}>
            <dt>{term}</dt>
            <dd className="dim">{says}</dd>
          </div>
        ))}
      </dl>
    </details>
  )
}
