import type { Step, Waterfall as Data } from '../types'
import { choose, link } from '../address'
import { useFetch } from '../api'
import { Line } from '../logs/line'
import { Content } from '../pages/table'
import { moment } from '../time'

export const milliseconds = (seconds: number): string =>
  `${seconds < 0.01 ? (seconds * 1000).toFixed(1) : Math.round(seconds * 1000)} ms`

/** Waterfalls shows every request with an identifier. */
export function Waterfalls({ id }: { id: string }) {
  const loaded = useFetch<Data[]>(link('/api/request', { id }))
  return (
    <section class="chosen" aria-label="Chosen request">
      <p class="controls">
        <code>pawskind trace {id}</code>
        <button onClick={() => choose({ id: '' })}>Close</button>
      </p>
      <Content loaded={loaded}>{(list) => list.map((one) => <Waterfall key={one.trace} data={one} />)}</Content>
    </section>
  )
}

function Waterfall({ data }: { data: Data }) {
  return (
    <article>
      <h2>
        {moment(data.time)} · {milliseconds(data.seconds)}
      </h2>
      <ol class="steps">
        {data.steps.map((step, i) => (
          <Row key={i} step={step} whole={data.seconds} />
        ))}
      </ol>
      <p class="controls">
        Its messages, and the events that can explain it
        <a href={link('/', { at: data.time })}>The environment at this time</a>
      </p>
      <ol class="lines" tabIndex={0} aria-label="Log lines">
        {data.lines.map((line, i) => (
          <li key={i}>
            <Line line={line} />
          </li>
        ))}
      </ol>
    </article>
  )
}

function Row({ step, whole }: { step: Step; whole: number }) {
  const part = (seconds: number) => `${(100 * seconds) / (whole || 1)}%`
  return (
    <li>
      <span class="who" style={{ paddingLeft: `${step.depth * 10}px` }}>
        {step.who}
      </span>
      <span class="what" title={step.what}>
        {step.what}
        {step.times > 1 && ` (${step.times} times)`}
        {step.error && <b class="failed"> failed: {step.error}</b>}
      </span>
      <span class="took">{milliseconds(step.seconds)}</span>
      <span class="bar" aria-hidden="true">
        <i class={step.error ? 'failed' : ''} style={{ left: part(step.offset), width: part(step.seconds) }} />
      </span>
    </li>
  )
}
