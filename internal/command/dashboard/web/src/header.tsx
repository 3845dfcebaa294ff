import { useEffect } from 'preact/hooks'
import type { State, Trouble } from './types'
import { explain } from './api'
import { count } from './health'
import { HealthMark } from './marks'
import { views, type View } from './views'

interface Props {
  state?: State
  /** trouble is what is wrong with the connection to the server. */
  trouble?: Trouble
  current: View
}

/** Header has the verdict on the whole environment, and the links to all pages. */
export function Header({ state, trouble, current }: Props) {
  const problem = trouble ?? state?.trouble ?? state?.operator
  const ready = !problem && state?.conditions.some(({ type, status }) => type === 'Ready' && status === 'True')
  useEffect(() => {
    document.title = `${state && !ready ? '✗ ' : ''}${state?.environment || 'pawskind'}: ${current.name}`
  })
  return (
    <header>
      <a class="skip" href="#main" target="_self">
        Skip to the content
      </a>
      <h1>{state?.environment || 'pawskind'}</h1>
      {state && !problem && <Verdict state={state} />}
      <nav aria-label="Pages">
        {views.map((view) => (
          <a key={view.path} href={view.path} aria-current={view === current ? 'page' : undefined}>
            {view.name}
          </a>
        ))}
      </nav>
      {problem && (
        <p class="trouble" role="alert">
          <HealthMark health="Unknown" /> {explain(problem)}
          {Boolean(state?.components.length) && ' This page shows the last known state.'}
        </p>
      )}
    </header>
  )
}

function Verdict({ state }: { state: State }) {
  const { healthy, all } = count(state.components)
  const ready = state.conditions.find((condition) => condition.type === 'Ready')
  const good = ready?.status === 'True'
  return (
    <p class="verdict" role="status">
      <HealthMark health={good ? 'Healthy' : ready ? 'Unhealthy' : 'Unknown'} /> {good ? 'Ready' : 'Not ready'}{' '}
      <span class="soft">
        {healthy} of {all} members healthy
      </span>
    </p>
  )
}
