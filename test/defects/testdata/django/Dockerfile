FROM python:3.12-slim
WORKDIR /app
ARG DEFECT
COPY requirements.txt .
RUN pip install --no-cache-dir -r requirements.txt && \
    if [ "$DEFECT" = old-kombu ]; then pip install --no-cache-dir celery==5.3.6 kombu==5.3.7; fi
COPY shop.py .
CMD ["gunicorn", "--bind", ":3000", "--threads", "4", "shop:application"]
