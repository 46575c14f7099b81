import type { LeftSetting } from '../../../features/definition/config-file.ts'
import { Drawer } from '../../frame/controls/Drawer.tsx'
import { useStore } from '../../core/store.ts'
import './config-file.css'

/** Lists every setting of a dropped file, used or not. */
export function ConfigFileReport() {
  const file = useStore((s) => s.configFile)
  if (file === null) return null
  const { name, taken, left, caveats } = file
  const idle = left.filter(({ why }) => why !== null)
  const unknown = left.filter(({ why }) => why === null)
  return (
    <Drawer title={name}>
      <div className="config-file scroller">
        <p>
          This run uses {taken.length === 1 ? 'one setting' : `${taken.length} settings`} of your file. Other settings
          have their real-world defaults. {caveats.join(' ')}
        </p>
        {taken.length > 0 && (
          <dl>
            {taken.map(({ key, value, note }) => (
              <div key={key}>
                <dt>{key}</dt>
                <dd>{note === null ? value : `${value}: ${note}`}</dd>
              </div>
            ))}
          </dl>
        )}
        <Left title="Ignored" settings={idle} />
        <Left title="Not modelled" settings={unknown} />
      </div>
    </Drawer>
  )
}

function Left({ title, settings }: { title: string; settings: readonly LeftSetting[] }) {
  if (settings.length === 0) return null
  return (
    <details open={settings.length < 10}>
      <summary>
        {title} ({settings.length})
      </summary>
      <ul className="plain-list">
        {settings.map(({ key, line, why }) => (
          <li key={`${line} ${key}`}>
            <span className="mono">{key}</span> {why !== null && <span className="dim">{why}</span>}
          </li>
        ))}
      </ul>
    </details>
  )
}
