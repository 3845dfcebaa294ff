import type { Drift as Data, Finding, Side } from '../types'
import { useFetch } from '../api'
import { Content } from './table'

const order = ['critical', 'warning', 'info']

/** range returns a number of points, or its bounds while something is unknown. */
const range = (low: number, high: number): string => (low === high ? `${low}` : `${low}–${high}`)

/** Drift compares the environment with staging or another target. */
export function Drift() {
  const loaded = useFetch<Data>('/api/drift')
  return (
    <Content loaded={loaded}>
      {({ target, score, findings, equal, unknown, notes, mode }) => {
        const counting = findings.filter((finding) => !finding.accepted)
        const accepted = findings.length - counting.length
        return (
          <>
            <div class="summary">
              <b class="figure">{range(score.low, score.high)}</b>
              <p>
                of 100: how much this environment is like {target}
                <br />
                <span class="soft">
                  {score.parts.map((part) => `${part.name} ${range(part.points, part.most)}/${part.of}`).join(' · ')}
                </span>
              </p>
              <button onClick={loaded.again} disabled={loaded.loading}>
                Compare again
              </button>
            </div>
            <p class="soft">
              Equal facts: {equal}. Accepted differences: {accepted}. Not known of {target}: {unknown}.
              {mode === 'structural' && ' The stack does not run, so its files were compared.'}{' '}
              <code>pawskind diff {target}</code>
            </p>
            {order.map((severity) => (
              <Findings
                key={severity}
                severity={severity}
                target={target}
                list={counting.filter((finding) => finding.severity === severity)}
              />
            ))}
            {notes.map((note) => (
              <p key={note} class="soft">
                {note}
              </p>
            ))}
          </>
        )
      }}
    </Content>
  )
}

function Findings({ severity, target, list }: { severity: string; target: string; list: Finding[] }) {
  if (!list.length) return null
  return (
    <section aria-label={severity}>
      <h2 class={`severity ${severity}`}>
        {severity} · {list.length}
      </h2>
      {list.map((finding) => (
        <article key={finding.fact}>
          <h3>{finding.fact}</h3>
          <dl>
            <div>
              <dt>here</dt>
              <Value side={finding.here} />
            </div>
            <div>
              <dt>{target}</dt>
              <Value side={finding.target} />
            </div>
          </dl>
          <p>{finding.impact}</p>
          {finding.remedy && <p class="soft">{finding.remedy}</p>}
        </article>
      ))}
    </section>
  )
}

const Value = ({ side }: { side: Side }) => (
  <dd>
    <code>{side.value || '""'}</code> <span class="soft">{side.source}</span>
  </dd>
)
